package io.minos.scenarios.cli.setup;

import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Finds a user's local repository as Maven and Gradle do. */
final class MavenSettings {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]*)}");
    private static final String ADVICE = ": fix it, or give -Dmaven.repo.local=DIR";

    private MavenSettings() {}

    static Path localRepository(Path userHome, Map<String, String> environment) {
        Path settings = userHome.resolve(".m2/settings.xml");
        String configured = Files.exists(settings) ? configured(settings) : "";
        if (configured.isEmpty()) {
            return userHome.resolve(".m2/repository");
        }
        return Path.of(VARIABLE.matcher(configured).replaceAll(variable -> {
                    String name = variable.group(1);
                    String value = name.startsWith("env.")
                            ? environment.get(name.substring("env.".length()))
                            : name.equals("user.home") ? userHome.toString() : null;
                    if (value == null) {
                        throw new ScenarioException("the localRepository of " + settings + " uses " + variable.group()
                                + ", which is not set" + ADVICE);
                    }
                    return Matcher.quoteReplacement(value);
                }))
                .toAbsolutePath();
    }

    private static String configured(Path settings) {
        try {
            DocumentBuilder parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler()); // The parser would also print what it throws.
            Node element = parser.parse(settings.toFile())
                    .getElementsByTagName("localRepository")
                    .item(0);
            return element == null ? "" : element.getTextContent().strip();
        } catch (IOException | SAXException | ParserConfigurationException e) {
            throw new ScenarioException("cannot read " + settings + " (" + e.getMessage() + ")" + ADVICE);
        }
    }
}
