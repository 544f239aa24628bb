package io.minos.checker.history;

/**
 * What a list of members says about one of them, besides its role.
 *
 * @param id in hex
 * @param name empty until the member has started, like its client URLs
 * @param peerUrls separated by commas, like the client URLs
 */
public record MemberAttributes(String id, String name, String peerUrls, String clientUrls) {

    /** Returns the peer URL with this number for a member that never starts: nothing can listen on port 0. */
    public static String unreachableUrl(long number) {
        return "http://127.0." + number / 250 % 250 + "." + (1 + number % 250) + ":0";
    }

    /** Returns whether no member can ever answer at the peer URL. */
    public boolean neverStarts() {
        return peerUrls.endsWith(":0");
    }
}
