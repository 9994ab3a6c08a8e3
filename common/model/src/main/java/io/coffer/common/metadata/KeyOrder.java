package io.coffer.common.metadata;

/** Orders keys by their UTF-8 bytes, which equals code point order and differs from {@code String.compareTo}. */
public final class KeyOrder {
    private KeyOrder() {}

    /** Negative, zero or positive, as {@code a} sorts before, with or behind {@code b}. */
    public static int compare(String a, String b) {
        int shorter = Math.min(a.length(), b.length());
        for (int i = 0; i < shorter; i++) {
            char x = a.charAt(i);
            char y = b.charAt(i);
            if (x != y) {
                // Surrogates stand for code points above every other char.
                boolean surrogateX = Character.isSurrogate(x);
                boolean surrogateY = Character.isSurrogate(y);
                return surrogateX == surrogateY ? Character.compare(x, y) : surrogateX ? 1 : -1;
            }
        }
        return Integer.compare(a.length(), b.length());
    }

    /** @param end exclusive; empty for no end */
    public static boolean isWithin(String key, String start, String end) {
        return compare(start, key) <= 0 && (end.isEmpty() || compare(key, end) < 0);
    }
}
