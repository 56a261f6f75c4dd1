package lnhub.load.flood;

/** Which of the senders and which of the receivers have a payment. @param back whether the receiver would pay it */
record Pair(int sender, int receiver, boolean back) {
    /** In a round every sender has one payment. In as many rounds as there are receivers he has met them all. */
    static Pair inTurn(long number, int senders, int receivers) {
        long round = number / senders;
        int sender = (int) (number % senders);
        // When they meet again the other one pays.
        return new Pair(sender, (int) ((sender + round) % receivers), (round % receivers + round / receivers) % 2 == 1);
    }
}
