package org.example.orders

import com.zaxxer.hikari.HikariDataSource
import dev.tidings.embedded.EmbeddedBroker
import dev.tidings.embedded.EmbeddedDatabase
import dev.tidings.eventstore.ExpectedVersion
import dev.tidings.eventstore.StreamId
import java.net.URI
import java.nio.file.Path
import java.util.Base64
import java.util.UUID
import java.util.concurrent.LinkedBlockingQueue
import java.util.concurrent.TimeUnit.MINUTES
import javax.sql.DataSource
import kotlin.random.Random
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.io.TempDir

class ShopTest {

    @Test
    fun `the warehouse gets each event, and no address after an erasure`(@TempDir data: Path) =
        withServers(data) { broker, database ->
            val instructions = LinkedBlockingQueue<String>()
            val masterKey = Base64.getEncoder().encodeToString(Random.nextBytes(32))
            val order = OrderPlaced(UUID.randomUUID(), "ada", "1 Main Street", listOf("tea", "cups"))
            val stream = StreamId.of("order", order.orderId)

            shop(broker, database, masterKey, instructions::add).use { shop ->
                shop.start()

                shop.inTransaction { tx ->
                    shop.events().append(tx, stream, ExpectedVersion.noStream(), listOf(order))
                    tx.publish(order)
                }
                assertThat(instructions.poll(2, MINUTES)).isEqualTo("Send tea, cups to 1 Main Street (no note)")

                shop.inTransaction { tx -> tx.publish(OrderCancelled(order.orderId, reason = null)) }
                assertThat(instructions.poll(2, MINUTES)).isEqualTo("Stop the order (no reason)")

                shop.inTransaction { tx -> shop.events().erasePerson(tx, "ada") }
                assertThat(shop.events().read(stream, 0, 1).single().data()).isEqualTo(order.copy(address = "(erased)"))
            }
        }

    private fun withServers(data: Path, test: (URI, DataSource) -> Unit) {
        val postgres = EmbeddedDatabase.at(data.resolve("database")).programs(Path.of("build", "postgresql")).port(0)
        EmbeddedBroker.at(data.resolve("broker")).port(0).start().use { broker ->
            postgres.start().use { database ->
                HikariDataSource().use { pool ->
                    pool.jdbcUrl = database.jdbcUrl()
                    pool.username = database.user()
                    pool.password = database.password()
                    test(broker.uri(), pool)
                }
            }
        }
    }
}
