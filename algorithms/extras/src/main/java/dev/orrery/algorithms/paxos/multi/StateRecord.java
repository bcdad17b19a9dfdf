package dev.orrery.algorithms.paxos.multi;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.algorithms.paxos.Ballot;
import dev.orrery.algorithms.paxos.Proposal;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.NoOp;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Vote;
import dev.orrery.algorithms.statemachine.Command;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The format in which changes of a server's persistent state are recorded: the promise, the last chosen instance, and newly accepted
 * proposals.
 *
 * <pre>
 *   which parts 1 | [ballot] | [first instance 8] | chosen through 8 | count 4 | (instance 8 | ballot | is a command 1 | [command])*
 * </pre>
 *
 * @param promised the highest number that was promised, or null if none
 * @param firstInstance the first instance that is not in a snapshot; omitted if it is 1
 * @param chosenThrough the last instance up to which all values are known to be chosen
 * @param votes the accepted or learned proposals of some instances, which replace earlier ones
 */
record StateRecord(@Nullable Ballot promised, long firstInstance, long chosenThrough, List<Vote> votes) {
    private static final byte NO = 0;
    private static final byte YES = 1;

    private static final int PROMISED = 1;
    private static final int CUT = 2;

    byte[] encode() {
        ByteWriter out = new ByteWriter();
        out.putByte((byte) ((promised == null ? 0 : PROMISED) | (firstInstance == 1 ? 0 : CUT)));
        if (promised != null) {
            promised.writeTo(out);
        }
        if (firstInstance != 1) {
            out.putLong(firstInstance);
        }
        out.putLong(chosenThrough);
        out.putList(votes, vote -> {
            out.putLong(vote.instance());
            vote.proposal().ballot().writeTo(out);
            writeValue(vote.proposal().value(), out);
        });
        return out.toByteArray();
    }

    private static void writeValue(Object value, ByteWriter out) {
        if (value instanceof Command command) {
            out.putByte(YES);
            command.writeTo(out);
        } else {
            out.putByte(NO);
        }
    }

    static StateRecord decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        int parts = in.getByte();
        Ballot promised = (parts & PROMISED) == 0 ? null : Ballot.readFrom(in);
        long firstInstance = (parts & CUT) == 0 ? 1 : in.getLong();
        long chosenThrough = in.getLong();
        List<Vote> votes =
                in.getList(vote -> new Vote(vote.getLong(), new Proposal(Ballot.readFrom(vote), readValue(vote))));
        return new StateRecord(promised, firstInstance, chosenThrough, votes);
    }

    private static Object readValue(ByteReader in) {
        return in.getByte() == NO ? NoOp.NO_OP : Command.readFrom(in);
    }
}
