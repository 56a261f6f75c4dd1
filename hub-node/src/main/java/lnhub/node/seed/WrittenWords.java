package lnhub.node.seed;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import lnhub.protocol.crypto.NodeSeed;
import org.bitcoinj.crypto.MnemonicCode;
import org.bitcoinj.crypto.MnemonicException;

/**
 * Finds a mnemonic in a note: with labels, titles and remarks around it, numbered in rows or columns, or with its words
 * cut short. No message repeats a word.
 */
final class WrittenWords {
    static final int WORDS = 24;
    /** BIP 39: the first four letters identify a word. */
    private static final int UNIQUE_LETTERS = 4;
    private static final List<String> LIST = MnemonicCode.INSTANCE.getWordList();
    /** Such as "Seed:" or "Words 1-12:". It must go by its place, since "seed" and "word" are in the list. */
    private static final Pattern LABEL = Pattern.compile("^[^\\p{L}:=]*\\p{L}[^:=]*[:=](?!\\p{L}+[:=])");
    private static final Pattern WORD = Pattern.compile("(?:(?<!\\d)(\\d{1,2})(?:\\.0)?[^\\p{L}\\d]*)?(\\p{L}+)");
    private static final String FOR_IMPORT = ", which is for \"hub import-lnd\": the hub has a seed of its own";

    /** Only those that have a word. */
    private final List<List<Word>> lines;

    private record Word(Optional<Integer> number, String text) {
    }

    WrittenWords(String text) {
        lines = Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT).lines()
                .map(WrittenWords::words).filter(line -> !line.isEmpty()).toList();
    }

    private static List<Word> words(String line) {
        return WORD.matcher(LABEL.matcher(line).replaceFirst("")).results().map(found ->
                new Word(Optional.ofNullable(found.group(1)).map(Integer::valueOf), whole(found.group(2)))).toList();
    }

    private static String whole(String typed) {
        int found = Collections.binarySearch(LIST, typed);
        int next = -found - 1;
        return found < 0 && typed.length() >= UNIQUE_LETTERS && next < LIST.size() && LIST.get(next).startsWith(typed)
                ? LIST.get(next) : typed;
    }

    int count() {
        return lines.stream().mapToInt(List::size).sum();
    }

    /** Whether more lines could add nothing. */
    boolean isComplete() {
        return candidates().stream().anyMatch(words -> isMnemonic(words) || Aezeed.is(words));
    }

    /** @throws IllegalArgumentException with the cause, unless there is exactly one */
    NodeSeed seed() {
        if (hasAezeed()) {
            throw new IllegalArgumentException("they are a seed of lnd (aezeed)" + FOR_IMPORT);
        }
        List<List<String>> valid = candidates().stream().filter(WrittenWords::isMnemonic).toList();
        if (valid.size() > 1) {
            throw new IllegalArgumentException("they can be read as more than one mnemonic: give only its 24 words");
        }
        List<String> words = valid.stream().findFirst().orElseGet(this::likeliest);
        try {
            return NodeSeed.fromMnemonic(words);
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(invalid.getMessage() + advice(words), invalid);
        }
    }

    boolean hasAezeed() {
        return candidates().stream().anyMatch(Aezeed::is);
    }

    /** @throws IllegalArgumentException with the cause, unless there is exactly one seed of lnd */
    List<String> aezeed() {
        List<List<String>> valid = candidates().stream().filter(Aezeed::is).toList();
        if (valid.size() == 1) {
            return valid.getFirst();
        }
        throw new IllegalArgumentException(valid.isEmpty() ? whyNoAezeed(likeliest())
                : "there is more than one seed: give only the 24 words of this node");
    }

    private static String whyNoAezeed(List<String> words) {
        if (words.size() != WORDS) {
            return "lnd's seed has " + WORDS + " words, got " + words.size();
        }
        if (isMnemonic(words) && !Aezeed.mayBe(words)) {
            return "the words are a BIP 39 mnemonic, like the hub's own: give those that \"lncli create\" showed";
        }
        return words.stream().filter(word -> !LIST.contains(word)).findFirst()
                .map(unknown -> "word " + (words.indexOf(unknown) + 1) + " is not in the word list")
                .orElseGet(() -> Aezeed.mistake(words));
    }

    /** What an error is about, where no reading is valid. */
    private List<String> likeliest() {
        return candidates().stream().max(Comparator.comparingLong(WrittenWords::known))
                .orElseGet(() -> ordered(lines.stream().flatMap(List::stream).toList()));
    }

    private static String advice(List<String> words) {
        if (Aezeed.mayBe(words)) {
            return ". They may be a seed of lnd (aezeed)" + FOR_IMPORT;
        }
        return known(words) == WORDS && words.size() == WORDS
                ? ". Check each word and the order; words in columns need their numbers" : "";
    }

    /** Every run of whole lines that has 24 words. */
    private List<List<String>> candidates() {
        List<List<String>> candidates = new ArrayList<>();
        for (int first = 0; first < lines.size(); first++) {
            List<Word> run = new ArrayList<>();
            for (int next = first; next < lines.size() && run.size() < WORDS; next++) {
                run.addAll(lines.get(next));
            }
            if (run.size() == WORDS) {
                candidates.add(ordered(run));
            }
        }
        return candidates.stream().distinct().toList();
    }

    /** By their numbers if each has its own, which reads columns rightly; else as written. */
    private static List<String> ordered(List<Word> words) {
        boolean numbered = words.stream().flatMap(word -> word.number().stream()).distinct().count() == words.size();
        return words.stream().sorted(Comparator.comparingInt(word -> numbered ? word.number().orElseThrow() : 0))
                .map(Word::text).toList();
    }

    private static long known(List<String> words) {
        return words.stream().filter(word -> Collections.binarySearch(LIST, word) >= 0).count();
    }

    private static boolean isMnemonic(List<String> words) {
        try {
            MnemonicCode.INSTANCE.check(words);
            return true;
        } catch (MnemonicException invalid) {
            return false;
        }
    }
}
