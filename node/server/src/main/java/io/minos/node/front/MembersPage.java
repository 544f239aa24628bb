package io.minos.node.front;

import io.minos.etcd.api.Member;
import io.minos.node.front.go.GoJson;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** The members as etcd shows them at its peer URLs, with the v2 API or without. */
public final class MembersPage {
    private MembersPage() {}

    public static String json(Collection<Member> members) {
        StringBuilder json = new StringBuilder("[");
        for (Member member : sorted(members)) {
            GoJson.strings(
                    json.append("{\"id\":")
                            .append(Long.toUnsignedString(member.getID()))
                            .append(",\"peerURLs\":"),
                    member.getPeerURLsList());
            if (member.getIsLearner()) {
                json.append(",\"isLearner\":true");
            }
            if (!member.getName().isEmpty()) {
                GoJson.string(json.append(",\"name\":"), member.getName());
            }
            if (member.getClientURLsCount() > 0) {
                GoJson.strings(json.append(",\"clientURLs\":"), member.getClientURLsList());
            }
            json.append("},");
        }
        GoJson.close(json, ']');
        return json.append('\n').toString();
    }

    /** In the order of their ids, as etcd has them everywhere. */
    public static List<Member> sorted(Collection<Member> members) {
        return members.stream()
                .sorted(Comparator.comparing(Member::getID, Long::compareUnsigned))
                .toList();
    }
}
