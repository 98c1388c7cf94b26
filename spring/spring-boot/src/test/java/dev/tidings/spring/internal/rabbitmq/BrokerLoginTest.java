package dev.tidings.spring.internal.rabbitmq;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.impl.CredentialsProvider;
import com.rabbitmq.client.impl.DefaultCredentialsProvider;
import dev.tidings.rabbitmq.RabbitCredentials;
import dev.tidings.spring.internal.properties.BootVersion;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.properties.TidingsProperties;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;

/** Which broker the properties name. Spring AMQP is not on the class path, and nothing here connects. */
class BrokerLoginTest {

    private final MockEnvironment environment = new MockEnvironment();
    private final GenericApplicationContext context = new GenericApplicationContext();

    @AfterEach
    void close() {
        context.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            host=sea                                              | sea:5672              | false | guest  | guest
            username=sailor password=p@s/s#%:                     | localhost:5672        | false | sailor | p@s/s#%:
            host=sea port=5000 virtual-host=a/ä%                  | sea:5000/a/ä%         | false | guest  | guest
            host=sea virtual-host=/                               | sea:5672              | false | guest  | guest
            host=::1 ssl.enabled=true                             | [::1]:5671            | true  | guest  | guest
            host=ignored port=1 addresses=a_1,[::1]:5000          | a_1:5672,[::1]:5000   | false | guest  | guest
            addresses[0]=a addresses[1]=b ssl.enabled=true        | a:5671,b:5671         | true  | guest  | guest
            addresses=amqps://sailor:h%40sh@a/fleet,b username=no | a:5671,b:5671/fleet   | true  | sailor | h@sh
            addresses=amqp://sailor@a/ password=x virtual-host=no | a:5672                | false | sailor | x
            """)
    void the_properties_mean_what_they_mean_to_spring_amqp(
            String properties, String address, boolean secure, String user, String password) {
        var login = login(properties);

        assertThat(login.address()).hasToString(address);
        assertThat(login.address().isSecure()).isEqualTo(secure);
        assertThat(requireNonNull(login.credentials()).get()).isEqualTo(new RabbitCredentials(user, password));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            listener.simple.prefetch=1                             | tidings.broker.uri is not set
            host=a,b                                               | spring.rabbitmq.host or spring.rabbitmq.port does
            host=amqp://sailor:s3cret@sea                          | does not give a valid host
            host=sea port=70000                                    | from 1 to 65535
            addresses=amqp://sailor:s3cret@s3cret@sea              | spring.rabbitmq.addresses has an address that
            addresses=amqp://sailor:s3cret%zz@sea                  | cannot be read
            addresses=amqp://sailor:s3cret                         | does not give a valid host
            addresses=amqps://sea/?auth_mechanism=external         | use tidings.broker.uri
            addresses=amqp://a,amqps://b                           | with and without TLS
            ssl.bundle=missing                                     | ssl.bundle is 'missing', which does not exist
            ssl.enabled=true ssl.key-store=classpath:none.p12      | spring.rabbitmq.ssl.key-store cannot be read
            ssl.enabled=true ssl.algorithm=none                    | spring.rabbitmq.ssl gives no SSLContext
            host=sea tidings.broker.ssl-bundle=a                   | use spring.rabbitmq.ssl.bundle
            tidings.broker.uri=amqp://sea tidings.broker.ssl-bundle=a | has no TLS
            """)
    void a_wrong_property_is_named_without_the_password(String properties, String told) {
        assertThatThrownBy(() -> login(properties))
                .isInstanceOf(InvalidPropertyException.class)
                .hasMessageContaining(told)
                .hasMessageNotContaining("s3cret")
                .hasNoCause();
    }

    @Test
    void spring_boot_3_takes_a_percent_sign_as_it_is() {
        assertThat(SpringRabbitAddress.of("amqp://sailor:h%40sh@sea", new BootVersion(3))
                        .password())
                .isEqualTo("h%40sh");
    }

    @Test
    void heartbeat_and_connection_timeout_apply() {
        var factory = login("host=sea requested-heartbeat=20 connection-timeout=3s")
                .address()
                .configure(new ConnectionFactory());

        assertThat(factory.getRequestedHeartbeat()).isEqualTo(20);
        assertThat(factory.getConnectionTimeout()).isEqualTo(3_000);
    }

    @Test
    void a_uri_with_a_login_takes_nothing_from_the_settings_of_spring_amqp() {
        context.registerBean(CredentialsProvider.class, () -> new DefaultCredentialsProvider("other", "other"));

        var login = login("tidings.broker.uri=amqp://sailor:hush@sea host=lake ssl.enabled=true virtual-host=other");

        assertThat(login.address()).hasToString("sea:5672");
        assertThat(login.credentials()).isNull();
    }

    @Test
    void the_provider_for_the_broker_of_spring_amqp_does_not_log_in_at_the_uri() {
        context.registerBean(CredentialsProvider.class, () -> new DefaultCredentialsProvider("other", "other"));

        assertThat(login("tidings.broker.uri=amqp://sea host=lake").credentials())
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({"tidings.broker.uri=amqp://sea", "host=sea username=ignored"})
    void a_provider_of_credentials_is_refreshed_for_each_connection(String properties) {
        context.registerBean(CredentialsProvider.class, Tokens::new);

        var credentials = requireNonNull(login(properties).credentials());

        assertThat(List.of(credentials.get(), credentials.get()))
                .extracting(RabbitCredentials::password)
                .containsExactly("token 1", "token 2");
    }

    @Test
    void a_bundle_of_the_connection_details_means_tls() {
        context.refresh();
        var details = new RabbitDetails(Details.class, new Details());

        var login = BrokerLogin.ofDetails(details, SpringRabbitProperties.of(environment), context);

        assertThat(login.address()).hasToString("[::1]:5000/fleet");
        assertThat(login.address().isSecure()).isTrue();
        assertThat(requireNonNull(login.sslContexts()).get())
                .isSameAs(SslBundle.systemDefault().createSslContext());
    }

    /** @param properties separated by spaces, and without {@code spring.rabbitmq.} */
    private BrokerLogin login(String properties) {
        for (var property : properties.split(" ", -1)) {
            var pair = property.split("=", 2);
            environment.setProperty(pair[0].startsWith("tidings.") ? pair[0] : "spring.rabbitmq." + pair[0], pair[1]);
        }
        context.setEnvironment(environment);
        context.refresh();
        return BrokerLogin.of(
                Binder.get(environment).bindOrCreate("tidings.broker", TidingsProperties.Broker.class), context);
    }

    private static final class Tokens implements CredentialsProvider {

        private int number;

        @Override
        public void refresh() {
            number++;
        }

        @Override
        public String getUsername() {
            return "sailor";
        }

        @Override
        public String getPassword() {
            return "token " + number;
        }
    }

    /** Has methods of {@code RabbitConnectionDetails}. {@code BootVersionsTest} uses the real interfaces. */
    public static final class Details {

        public record Address(String host, int port) {}

        public List<Address> getAddresses() {
            return List.of(new Address("::1", 5000));
        }

        public String getVirtualHost() {
            return "fleet";
        }

        public SslBundle getSslBundle() {
            return SslBundle.systemDefault();
        }
    }
}
