package io.coffer.common.checksum;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class Crc64NvmeTest {
    /** As the definition says it: bit by bit. */
    private static long reference(byte[] data, int from, int to) {
        long register = -1;
        for (int at = from; at < to; at++) {
            register ^= data[at] & 0xff;
            for (int bit = 0; bit < 8; bit++) {
                register = (register >>> 1) ^ ((register & 1) == 0 ? 0 : 0x9a6c9329ac4bc9b5L);
            }
        }
        return ~register;
    }

    @Test
    void agreesWithTheDefinition() {
        SplittableRandom random = new SplittableRandom(9);
        Crc64Nvme crc = new Crc64Nvme();
        for (int round = 0; round < 300; round++) {
            byte[] data = new byte[random.nextInt(1, round % 2 == 0 ? 20_000 : 200_000)];
            random.nextBytes(data);
            int from = random.nextInt(Math.min(data.length, 100));
            int split = random.nextInt(from, data.length + 1);
            update(crc, data, from, split, random);
            update(crc, data, split, data.length, random);
            assertThat(ByteBuffer.wrap(crc.digest()).getLong()).isEqualTo(reference(data, from, data.length));
        }
    }

    private static void update(Crc64Nvme crc, byte[] data, int from, int to, SplittableRandom random) {
        switch (random.nextInt(4)) {
            case 0 -> crc.update(data, from, to - from);
            case 1 -> crc.update(ByteBuffer.wrap(data).limit(to).position(from).asReadOnlyBuffer());
            case 2 -> crc.update(ByteBuffer.wrap(data, from, to - from).slice());
            default -> {
                int shift = random.nextInt(70);
                ByteBuffer direct = ByteBuffer.allocateDirect(data.length + shift);
                direct.put(from + shift, data, from, to - from)
                        .position(from + shift)
                        .limit(to + shift);
                crc.update(direct);
            }
        }
    }

    /** Long enough for the compiler to replace the loop with vector instructions on the way. */
    @Test
    void foldingAgreesWithTheTablesForEveryLength() {
        SplittableRandom random = new SplittableRandom(10);
        byte[] data = new byte[Crc64Folding.WORTHWHILE_BYTES + 2 * Crc64Folding.BLOCK_BYTES];
        random.nextBytes(data);
        ByteBuffer bytes = ByteBuffer.wrap(data).order(ByteOrder.LITTLE_ENDIAN);
        Crc64Folding folding = new Crc64Folding();
        long register = random.nextLong();
        long expected = Crc64Slicing.update(register, bytes, 0, Crc64Folding.WORTHWHILE_BYTES);
        for (int length = Crc64Folding.WORTHWHILE_BYTES; length < data.length; length++) {
            assertThat(folding.update(register, bytes, 0, length))
                    .as("%d bytes", length)
                    .isEqualTo(expected);
            expected = Crc64Slicing.updateByte(expected, data[length]);
        }
    }
}
