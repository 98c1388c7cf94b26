// A service without Tidings. It publishes the scores of its input, and prints the scores of its queue.
// Usage: node scores.js AMQP_URI QUEUE, with lines such as "ada 7" as input.
import { randomUUID } from 'node:crypto'
import { Buffer } from 'node:buffer'
import { argv, stdin, stdout } from 'node:process'
import { createInterface } from 'node:readline'
import { connect } from 'amqplib'

const [uri, queue] = argv.slice(2)
const connection = await connect(uri)
const channel = await connection.createConfirmChannel()

// Tidings declares an ordered queue with these arguments. So either service can take over the other's queue.
await channel.assertExchange('user.events', 'topic', { durable: true })
await channel.assertQueue(queue, {
  durable: true,
  arguments: { 'x-queue-type': 'quorum', 'x-delivery-limit': 1_000_000_000, 'x-single-active-consumer': true },
})
await channel.bindQueue(queue, 'user.events', 'user.scored')

// One message at a time keeps the order. A message can come twice, so a real service remembers the ids.
await channel.prefetch(1)
stdout.write('ready\n')
const { consumerTag } = await channel.consume(queue, (message) => {
  if (message === null) throw new Error(`the queue ${queue} was deleted`)
  const { timestamp, data } = JSON.parse(message.content.toString())
  stdout.write(`${data.user} ${data.points} ${new Date(timestamp).toISOString()}\n`)
  channel.ack(message)
})

for await (const line of createInterface({ input: stdin })) {
  const [user, points] = line.split(' ')
  // The id belongs to the event, not to the user: Tidings skips a second event with the same id.
  const event = {
    id: randomUUID(),
    timestamp: new Date().toISOString(),
    type: 'user.scored',
    data: { user, points: Number(points) },
  }
  channel.publish('user.events', event.type, Buffer.from(JSON.stringify(event)), {
    persistent: true,
    contentType: 'application/json',
  })
  await channel.waitForConfirms()
}

await channel.cancel(consumerTag)
await channel.close()
await connection.close()
