package io.clusterboot.messaging;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MessageNames}.
 */
class MessageNamesTests {

	@Test
	void aTypeHasItsSimpleNameOrThatOfItsAnnotation() {
		assertThat(MessageNames.of(Color.class)).isEqualTo("Color");
		assertThat(MessageNames.of(Renamed.class)).isEqualTo("new-name");
		assertThat(MessageNames.of(ArrayList.class)).isEqualTo("List");
	}

	@Test
	void anEnumConstantWithABodyHasTheNameOfItsEnum() {
		assertThat(MessageNames.of(Color.RED.getClass())).isEqualTo("Color");
	}

	@Test
	void aPrimitiveTypeHasTheNameOfItsWrapper() {
		assertThat(MessageNames.of(int.class)).isEqualTo("Integer");
		assertThat(MessageNames.of(List.of(1).get(0).getClass())).isEqualTo("Integer");
	}

	private enum Color {

		RED {

			@Override
			boolean isWarm() {
				return true;
			}

		};

		abstract boolean isWarm();

	}

	@MessageName("new-name")
	private record Renamed(String text) {
	}

}
