package io.coffer.common.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A scheme for each of several sites, such as {@code uk:3,us:2} or {@code dc1:ec-6+2,dc2:ec-6+2:async}. The slots of a volume are divided among
 * the terms in their order. Either all terms are copies or all have the same code, so the chunks of different sites can replace one another. A
 * write needs the quorum of each term that is not asynchronous. See {@code docs/internals/decisions/0045-schemes-for-each-site.md}.
 *
 * @param terms in the order of their sites' names
 */
public record PerSiteScheme(List<SiteTerm> terms) implements ProtectionScheme {
    /**
     * The most slots of a scheme. Sets of slots must fit into a long, and {@link Spread} weighs fewer than 64
     * neighbours.
     */
    public static final int MAX_WIDTH = 60;

    private static final Pattern COMPACT = Pattern.compile("(?:[A-Z]{1,63}\\d{1,2}){2,16}");
    private static final Pattern COMPACT_TERM = Pattern.compile("([A-Z]+)(\\d+)");

    public PerSiteScheme {
        terms = terms.stream().sorted(Comparator.comparing(SiteTerm::site)).toList();
        if (terms.size() < 2) {
            throw new IllegalArgumentException(
                    "name at least two sites, such as uk:3,us:2; the option 'sites' keeps a scheme in one");
        }
        if (sitesOf(terms).names().size() < terms.size()) {
            throw new IllegalArgumentException("a site is named twice");
        }
        if (terms.stream().allMatch(SiteTerm::async)) {
            throw new IllegalArgumentException("writes must wait for at least one site, but all are async");
        }
        ProtectionScheme first = terms.getFirst().scheme();
        for (SiteTerm term : terms) {
            if (first instanceof Replicated
                    ? !(term.scheme() instanceof Replicated)
                    : !term.scheme().equals(first)) {
                throw new IllegalArgumentException(
                        "all sites must have copies, or all the same erasure code, but %s has %s and %s has %s"
                                .formatted(terms.getFirst().site(), first, term.site(), term.scheme()));
            }
        }
        if (widthOf(terms) > MAX_WIDTH) {
            throw new IllegalArgumentException("the sites have %d chunks in all, and at most %d are possible"
                    .formatted(widthOf(terms), MAX_WIDTH));
        }
    }

    /** Whether a text looks like a scheme for each site, valid or not. */
    public static boolean isLike(String text) {
        return text.contains(":") || COMPACT.matcher(text.strip()).matches();
    }

    /** Parses terms with commas between them, or the form {@code UK3US2}, which names sites in lower case. */
    static PerSiteScheme parse(String text) {
        Stream<String> terms = text.contains(":")
                ? Stream.of(text.split(",", -1))
                : COMPACT_TERM
                        .matcher(text)
                        .results()
                        .map(term -> term.group(1).toLowerCase(Locale.ROOT) + ":" + term.group(2));
        return new PerSiteScheme(terms.map(SiteTerm::parse).toList());
    }

    public Sites sites() {
        return sitesOf(terms);
    }

    private static Sites sitesOf(List<SiteTerm> terms) {
        return new Sites(terms.stream().map(SiteTerm::site).toList());
    }

    /** The position in {@link #terms} of the term that a slot belongs to. */
    public int termOf(int slot) {
        int term = 0;
        for (int end = terms.getFirst().scheme().width();
                end <= slot;
                end += terms.get(term).scheme().width()) {
            term++;
        }
        return term;
    }

    /** Returns the same sites with the copies that tolerate as many failures as their code. */
    PerSiteScheme asCopies() {
        return layout() instanceof ErasureCoded code
                ? new PerSiteScheme(terms.stream()
                        .map(term -> new SiteTerm(term.site(), code.asCopies(), term.async()))
                        .toList())
                : this;
    }

    @Override
    public int width() {
        return widthOf(terms);
    }

    private static int widthOf(List<SiteTerm> terms) {
        int width = 0;
        for (SiteTerm term : terms) {
            width += term.scheme().width();
        }
        return width;
    }

    @Override
    public int writeQuorum() {
        return terms.stream()
                .filter(term -> !term.async())
                .mapToInt(term -> term.scheme().writeQuorum())
                .sum();
    }

    @Override
    public int readQuorum() {
        return terms.getFirst().scheme().readQuorum();
    }

    @Override
    public ProtectionScheme layout() {
        ProtectionScheme first = terms.getFirst().scheme();
        return first instanceof ErasureCoded ? first : new Replicated(Math.min(width(), MAX_COPIES));
    }

    @Override
    public int piece(int slot) {
        return terms.getFirst().scheme() instanceof ErasureCoded code ? slot % code.width() : slot;
    }

    @Override
    public boolean isAsync(int slot) {
        return terms.get(termOf(slot)).async();
    }

    @Override
    public int distinct(IntPredicate slots) {
        long pieces = 0;
        for (int slot = width() - 1; slot >= 0; slot--) {
            pieces |= slots.test(slot) ? 1L << piece(slot) : 0;
        }
        return Long.bitCount(pieces);
    }

    @Override
    public boolean isWriteQuorum(IntPredicate slots) {
        int first = 0;
        for (SiteTerm term : terms) {
            int offset = first;
            if (!term.async() && !term.scheme().isWriteQuorum(slot -> slots.test(offset + slot))) {
                return false;
            }
            first += term.scheme().width();
        }
        return true;
    }

    /** Assumes the worst case, in which the failures hit the pieces that are stored in the fewest slots. */
    @Override
    public int spare(IntPredicate slots) {
        int surplus = distinct(slots) - readQuorum();
        if (surplus < 0) {
            return surplus;
        }
        int[] holders = new int[width()];
        IntStream.range(0, holders.length).filter(slots).forEach(slot -> holders[piece(slot)]++);
        return IntStream.of(holders)
                        .filter(count -> count > 0)
                        .sorted()
                        .limit(surplus + 1L)
                        .sum()
                - 1;
    }

    /**
     * Ignores the intact slots of asynchronous terms, because they may have missed any write. In a synchronous term, a
     * write misses only as many slots as its quorum allows.
     */
    @Override
    public boolean isAlwaysReadable(IntPredicate complete, IntPredicate intact) {
        return isReadQuorum(complete)
                || IntStream.range(0, terms.size())
                        .filter(term -> !terms.get(term).async())
                        .anyMatch(term -> {
                            ProtectionScheme scheme = terms.get(term).scheme();
                            int pieces = distinct(complete.or(intact.and(slot -> termOf(slot) == term)));
                            return pieces - (scheme.width() - scheme.writeQuorum()) >= readQuorum();
                        });
    }

    @Override
    public String toString() {
        return terms.stream().map(SiteTerm::toString).collect(Collectors.joining(","));
    }
}
