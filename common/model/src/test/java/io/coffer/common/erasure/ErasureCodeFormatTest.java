package io.coffer.common.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds what {@code docs/internals/formats/erasure-code.md} describes: the parity, and where the bytes of an extent lie. */
class ErasureCodeFormatTest {
    /**
     * The digests come from a C program linked with Intel's ISA-L 2.30. It filled k cells as {@link Rows#cells} does, called
     * {@code gf_gen_cauchy1_matrix(a, k + m, k)}, {@code ec_init_tables(k, m, a + k * k, tables)} and {@code ec_encode_data}, and wrote the
     * parity cells one after the other to {@code sha256sum}.
     */
    @ParameterizedTest
    @CsvSource({
        "2, 1, 1, 2ea970ff63aec5d7a014ca6447ec743d3ba37450b85ebdcbb582b089b0194fa2",
        "2, 2, 63, 9cbad6b4c6015df15d122a296f4a88c8e02663e20b09c85905106e440fdcbf74",
        "3, 2, 64, 39024e650f47f036d3a7bd96a0fbd8056f62833503999fe40214a00885197fb4",
        "4, 2, 262144, d40cb18cdeb10b32c3cb15e840ab0bb24d5bafd16795ccc81a2ab4d95826a142",
        "6, 3, 4097, f93eefa2697e2c81274ca0aac0cd3fc25eb543a7e6bec3fd57d81bf56001d34b",
        "8, 3, 1000, accf9f36b8283efa83e768765d9e3df395464d7df2c0b89c6da3d8141bc11425",
        "8, 4, 65537, 761ab710224661ac6e0a76022bbab17a3ed40ae5368b03f7350e404b4627f16e",
        "10, 5, 129, 59ab3090fa617181970925bcf57d963bfb928210637ed5923943f3af55e3f043",
        "12, 4, 8191, 9162461f4798573d347a8a1d6d20a6275d39095df2eb724195f57a9a61623878",
        "17, 3, 333, b0d8d6fe378dc4236b7da68b248ade368f265c5f109b0a0f91bb78fcd0252c86",
        "20, 6, 5000, 00c6ea6087b8f5f51443112feaac278f4b30e8833add132a4bdf4fdf6730a5d5",
    })
    void parityIsThatOfIntelsLibrary(int data, int parity, int length, String sha256) throws Exception {
        for (Kernel kernel : List.of(Kernel.PLAIN, Kernel.VECTOR)) {
            ByteBuffer[] row = Rows.encoded(data, parity, length, kernel);
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (int index = data; index < row.length; index++) {
                digest.update(row[index]);
            }
            assertThat(HexFormat.of().formatHex(digest.digest()))
                    .as("%s", kernel)
                    .isEqualTo(sha256);
        }
    }

    @Test
    void aShortExtentIsOneRowOfSmallCells() {
        byte[] extent = HexFormat.of().parseHex("0102030405060708090a");
        Striping striping = new Striping(extent.length, 4);
        byte[][] chunks = new byte[6][(int) striping.chunkLength()];
        for (int position = 0; position < extent.length; position++) {
            Striping.Place place = striping.locate(position);
            chunks[place.index()][(int) place.chunkOffset()] = extent[position];
        }
        ByteBuffer[] parity = {ByteBuffer.wrap(chunks[4]), ByteBuffer.wrap(chunks[5])};
        for (int index = 0; index < 4; index++) {
            Rows.code(4, 2, Kernel.PLAIN).addToParity(index, ByteBuffer.wrap(chunks[index]), parity);
        }
        assertThat(List.of(chunks))
                .map(HexFormat.of()::formatHex)
                .containsExactly("010203", "040506", "070809", "0a0000", "4a78b1", "a4ac78");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0, 0",
        "262143, 0, 262143",
        "262144, 1, 0",
        "1048575, 3, 262143",
        "1048576, 0, 262144",
        "2097152, 0, 524288",
        "2097402, 0, 524538",
        "2097403, 1, 524288",
        "2098152, 3, 524535"
    })
    void aLongExtentHasFullRowsAndAShorterLastOne(long position, int index, long chunkOffset) {
        Striping striping = new Striping(2 * 1024 * 1024 + 1001, 4);
        assertThat(striping.chunkLength()).isEqualTo(524539);
        assertThat(striping.padding()).isEqualTo(3);
        assertThat(striping.locate(position).index()).isEqualTo(index);
        assertThat(striping.locate(position).chunkOffset()).isEqualTo(chunkOffset);
    }
}
