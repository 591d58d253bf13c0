package io.clusterboot.sample.page;

import java.nio.file.Path;
import java.util.List;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Page;

import static org.assertj.core.api.Assertions.assertThat;

/** Steps and checks that the tests of the dashboard share. */
final class Pages {

	private Pages() {
	}

	/** Opens the confirmation of a command for a member. */
	static void ask(Page page, String operation, String address) {
		page.locator("#members button").getByText(address).click();
		page.locator("#actions [value=" + operation + "]").click();
	}

	/** Checks that each text of the ring is large enough, on the screen and uncovered. */
	static void assertRingIsReadable(Page page) {
		assertThat((List<?>) page.evaluate(
				"""
						() => {
							const labels = [...document.querySelectorAll('#ring text')].filter((label) => label.textContent);
							const card = document.querySelector('.stage').getBoundingClientRect();
							const contains = (label, point) => {
								const { x, y } = point.matrixTransform(label.getScreenCTM().inverse());
								const box = label.getBBox();
								return x > box.x && x < box.x + box.width && y > box.y + 2 && y < box.y + box.height - 2;
							};
							return labels.flatMap((label) => {
								const matrix = label.getScreenCTM();
								const box = label.getBBox();
								const points = [0, 0.25, 0.5, 0.75, 1].map((share) =>
									new DOMPoint(box.x + share * box.width, box.y + box.height / 2).matrixTransform(matrix));
								return [parseFloat(getComputedStyle(label).fontSize) * Math.hypot(matrix.a, matrix.b) < 11.5 && 'is small',
									points.some(({ x, y }) => x < card.left || x > card.right || y < card.top || y > card.bottom) && 'is outside',
									labels.some((other) => other !== label && points.some((point) => contains(other, point))) && 'is covered']
									.filter(Boolean).map((fault) => `${label.textContent} ${fault}`);
							});
						}"""))
			.isEmpty();
	}

	/** Checks that neither the page nor a table must be scrolled sideways. */
	static void assertFitsItsWidth(Page page) {
		assertThat((List<?>) page.evaluate(
				"""
						() => [document.documentElement, ...document.querySelectorAll('.scroll, dialog')]
							.filter((part) => part.scrollWidth > part.clientWidth).map((part) => part.innerText.slice(0, 40))"""))
			.isEmpty();
	}

	static void assertAccessible(Page page) {
		assertThat(new AxeBuilder(page).analyze().getViolations())
			.filteredOn((rule) -> List.of("serious", "critical").contains(rule.getImpact()))
			.map((rule) -> rule.getId() + ": " + rule.getNodes().get(0).getHtml())
			.isEmpty();
	}

	static void screenshot(Page page, String name) {
		page.screenshot(
				new Page.ScreenshotOptions().setPath(Path.of("target/dashboard-" + name + ".png")).setFullPage(true));
	}

}
