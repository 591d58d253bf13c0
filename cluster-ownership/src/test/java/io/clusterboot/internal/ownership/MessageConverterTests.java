package io.clusterboot.internal.ownership;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

import com.google.protobuf.MessageLite;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.ownership.v1.OwnershipAnswer;
import io.clusterboot.internal.ownership.v1.OwnershipReport;
import io.clusterboot.messaging.MessageNames;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the messages about ownership with recorded ones. If a message changes, the
 * members of a rolling update do not understand each other.
 */
class MessageConverterTests {

	private static final Path RECORDED = Path.of("src/test/resources/ownership-messages.txt");

	private static final Path ACTUAL = Path.of("target/ownership-messages.txt");

	private static final Checkpoint CHECKPOINT = new Checkpoint(9, 2, "last run");

	private static final Message.Report REPORT = new Message.Report(1, 2, 3, 4, 5, 6, 7, 8, 9, true,
			List.of(new Message.Claim(1, ClaimKind.SINGLETON, "invoices", 9, 7, CHECKPOINT, 0, false),
					new Message.Claim(2, ClaimKind.LOCK, "order-1", 0, 8, Checkpoint.NONE, 3, false)),
			List.of(new Message.Release(4, CHECKPOINT, false)), null);

	private static final Message.Answer ANSWER = new Message.Answer(2, 3, 4, 5,
			List.of(new Message.Grant(2, 10, CHECKPOINT, true, Vacancy.UNKNOWN)), List.of(5L), List.of(1L), List.of(6L),
			List.of(new Message.KeyState("invoices", new NodeAddress("node", 1001), 9, 7, CHECKPOINT, true,
					ClaimKind.SINGLETON)),
			null);

	@Test
	void messagesAreTheRecordedOnes() throws IOException {
		List<String> actual = new ArrayList<>();
		for (Message message : List.of(REPORT, ANSWER, new Message.Registration(7, false))) {
			MessageLite wire = (MessageLite) MessageConverter.toWire(message);
			actual.add(MessageNames.of(wire.getClass()) + " " + HexFormat.of().formatHex(wire.toByteArray()));
		}
		Files.write(ACTUAL, actual);
		assertThat(actual).isEqualTo(Files.readAllLines(RECORDED));
	}

	@Test
	void anAnswerKeepsItsVacanciesAndItsPosition() {
		Message.Answer answer = new Message.Answer(2, 3, 4, 5,
				List.of(new Message.Grant(2, 10, Checkpoint.NONE, true, new Vacancy(70, true))), List.of(), List.of(),
				List.of(), List.of(), new Message.Position(7, 8, true, 9));
		assertThat(MessageConverter.fromWire((OwnershipAnswer) MessageConverter.toWire(answer))).isEqualTo(answer);
	}

	@Test
	void aReportKeepsItsPatientClaimsAndItsPosition() {
		Message.Report report = new Message.Report(1, 2, 3, 4, 5, 6, 7, 8, 9, false,
				List.of(new Message.Claim(2, ClaimKind.LOCK, "order-1", 0, 8, Checkpoint.NONE, 0, true)), List.of(),
				new Message.Position(7, 8, true, 9));
		assertThat(MessageConverter.fromWire((OwnershipReport) MessageConverter.toWire(report))).isEqualTo(report);
	}

	@Test
	void recordedMessagesAreUnderstood() throws IOException {
		List<byte[]> recorded = Files.readAllLines(RECORDED)
			.stream()
			.map((line) -> HexFormat.of().parseHex(line.substring(line.indexOf(' ') + 1)))
			.toList();
		assertThat(MessageConverter.fromWire(OwnershipReport.parseFrom(recorded.get(0)))).isEqualTo(REPORT);
		assertThat(MessageConverter.fromWire(OwnershipAnswer.parseFrom(recorded.get(1)))).isEqualTo(ANSWER);
	}

}
