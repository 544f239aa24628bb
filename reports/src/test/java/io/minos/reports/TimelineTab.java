package io.minos.reports;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.reports.browser.Chromium;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** A timeline in the browser, used with mouse and keyboard. It asks the page only where things are drawn. */
record TimelineTab(Chromium browser) {
    static final int SHIFT = 8;

    record Pixel(double x, double y) {
        Pixel right(double by) {
            return new Pixel(x + by, y);
        }
    }

    void open(Path run, String fragment) throws Exception {
        open(URI.create(run.resolve(Reports.TIMELINE).toUri() + fragment));
    }

    void open(URI address) throws Exception {
        browser.open(address);
        awaitOpen();
    }

    void awaitOpen() throws Exception {
        browser.await("'timeline' in window && document.readyState === 'complete'");
        // The first painting changes the layout, which the next frame follows.
        browser.evaluate("requestAnimationFrame(() => requestAnimationFrame(() => requestAnimationFrame("
                + "() => { window.isSettled = true; })))");
        browser.await("window.isSettled === true");
    }

    String text(String selector) throws Exception {
        return browser.evaluate("document.querySelector('" + selector + "').innerText");
    }

    void awaitText(String selector, String part) throws Exception {
        browser.await("document.querySelector('" + selector + "').innerText.includes(" + quoted(part) + ")");
    }

    void awaitAddress(String part) throws Exception {
        browser.await("location.hash.includes(" + quoted(part) + ")");
    }

    private static String quoted(String text) throws Exception {
        return Histories.JSON.writeValueAsString(text);
    }

    double scene(String expression) throws Exception {
        return Double.parseDouble(browser.evaluate("(s => " + expression + ")(timeline.scene)"));
    }

    /** Returns the indices of the operations that are shown, in the order of their completions. */
    List<Long> shown() throws Exception {
        browser.await("document.body.ariaBusy === 'false'");
        String indices =
                browser.evaluate("Array.from(timeline.scene.rows, row => timeline.scene.run.operations.index[row])");
        return Arrays.stream(indices.split(","))
                .filter(index -> !index.isEmpty())
                .map(Long::valueOf)
                .toList();
    }

    /** Returns a pixel of an operation's bar, above its label. */
    Pixel operation(long index) throws Exception {
        String centre = "s.centre(s.run.operations.rowOf(" + index + "))";
        return new Pixel(
                scene(centre + ".x"),
                scene(
                        centre
                                + ".y - s.barHeight / 2 + 3 + document.getElementById('operations').getBoundingClientRect().top"));
    }

    /** Returns a pixel of a row of the cluster's canvas. */
    Pixel strip(String name, double millis) throws Exception {
        return new Pixel(
                scene("s.xOfTime(" + millis + "e6)"),
                scene("31 + 18 * s.strips.findIndex(strip => strip.name === '" + name
                        + "') + document.getElementById('cluster').getBoundingClientRect().top"));
    }

    /** Returns the colour that the operations' canvas has at a pixel of the window, as #rrggbb. */
    String colour(Pixel pixel) throws Exception {
        return browser.evaluate("(canvas => '#' + Array.from(canvas.getContext('2d').getImageData(" + pixel.x() + ", "
                + pixel.y() + " - canvas.getBoundingClientRect().top, 1, 1).data.slice(0, 3), "
                + "part => part.toString(16).padStart(2, '0')).join(''))(document.getElementById('operations'))");
    }

    void mouse(String type, Pixel at, int modifiers) throws Exception {
        browser.ask(
                "Input.dispatchMouseEvent",
                Map.of(
                        "type",
                        type,
                        "x",
                        at.x(),
                        "y",
                        at.y(),
                        "button",
                        "left",
                        "buttons",
                        type.equals("mouseReleased") ? 0 : 1,
                        "clickCount",
                        1,
                        "modifiers",
                        modifiers));
    }

    void hover(Pixel at) throws Exception {
        browser.ask("Input.dispatchMouseEvent", Map.of("type", "mouseMoved", "x", at.x(), "y", at.y()));
    }

    void click(Pixel at) throws Exception {
        mouse("mousePressed", at, 0);
        mouse("mouseReleased", at, 0);
    }

    void click(String selector) throws Exception {
        String element = "document.querySelector('" + selector + "')";
        browser.await(element + " !== null");
        browser.evaluate(element + ".click()");
    }

    void drag(Pixel from, Pixel to, int modifiers) throws Exception {
        mouse("mousePressed", from, modifiers);
        mouse("mouseMoved", to, modifiers);
        mouse("mouseReleased", to, modifiers);
    }

    void wheel(Pixel at, int deltaY) throws Exception {
        browser.ask(
                "Input.dispatchMouseEvent",
                Map.of("type", "mouseWheel", "x", at.x(), "y", at.y(), "deltaX", 0, "deltaY", deltaY));
    }

    /** Enters a value into a field or a list of the toolbar, and waits until the view has it. */
    void enter(String id, String value) throws Exception {
        browser.evaluate("Object.assign(document.getElementById('" + id + "'), {value: " + quoted(value)
                + "}).dispatchEvent(new Event('input'))");
        browser.await("timeline.scene.view." + id + " === " + quoted(value));
    }

    /** Returns the addresses requested, and the errors of scripts and of the security policy, since it was last asked. */
    List<String> requestsAndErrors() throws Exception {
        browser.evaluate("0");
        return browser.takeEvents().stream()
                .map(TimelineTab::requestOrError)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private static String requestOrError(JsonNode event) {
        JsonNode parameters = event.path("params");
        return switch (event.path("method").asText()) {
            case "Network.requestWillBeSent" ->
                parameters.at("/request/url").asText().replaceFirst("^data:,$", "");
            case "Runtime.exceptionThrown" -> "error: " + parameters;
            case "Log.entryAdded" ->
                parameters.at("/entry/level").asText().equals("error") ? "error: " + parameters : "";
            default -> "";
        };
    }
}
