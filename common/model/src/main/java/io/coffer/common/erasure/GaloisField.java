package io.coffer.common.erasure;

/** Arithmetic in GF(256) with the polynomial x^8 + x^4 + x^3 + x^2 + 1. Elements are ints from 0 to 255, and addition is exclusive or. */
final class GaloisField {
    private static final int POLYNOMIAL = 0x11d;
    private static final int ORDER = 255;
    private static final int[] LOG = new int[ORDER + 1];

    /** The powers of 2. The table is two periods long, so that the sum of two logarithms needs no reduction. */
    private static final int[] EXP = new int[2 * ORDER];

    static {
        int power = 1;
        for (int i = 0; i < ORDER; i++) {
            EXP[i] = power;
            EXP[i + ORDER] = power;
            LOG[power] = i;
            power = power < 0x80 ? power << 1 : (power << 1) ^ POLYNOMIAL;
        }
    }

    private GaloisField() {}

    static int times(int a, int b) {
        return a == 0 || b == 0 ? 0 : EXP[LOG[a] + LOG[b]];
    }

    /** The logarithm to the base 2 of an element other than 0. */
    static int log(int a) {
        return LOG[a];
    }

    /** The element 2 raised to any power, also a negative one. */
    static int exp(int power) {
        return EXP[Math.floorMod(power, ORDER)];
    }
}
