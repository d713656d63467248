// The Kafka part of the drill: the loss of the broker, and an independent consumer's view of the orders.
import { orderDifferences, readKafkaEvents, rebuildOrders } from '../event-consumer.mjs'
import { until } from '../wait.mjs'
import { duringWrites } from './node-faults.mjs'

/** Sales must go on without it. The outage overlaps the next faults. */
export async function killBroker(drill) {
  const { stack, workload, alerts } = drill
  await drill.brokerStart
  await duringWrites(drill)
  await stack.kafka.kill()
  await workload.timeToNextSale()
  drill.brokerStart = workload.spawn(() => alerts.expect('ChepiaoEventsNotDelivered').then(() => stack.kafka.start()))
}

/** How the consumer's orders differ from those of the API. */
export async function eventStreamFindings({ stack }, orders) {
  const hasCaughtUp = async () => /^chepiao_event_relay_lag_rows\{destination="kafka"\} 0$/m.test(await (await stack.leader()).metrics())
  await until('the Kafka relay', hasCaughtUp, { seconds: 300, every: 250 })
  const rebuilt = rebuildOrders(await readKafkaEvents(stack.kafka.brokers))
  const known = new Set(orders.map((order) => order.order_id))
  return [
    ...orders.flatMap((order) => (rebuilt.has(order.order_id) ? orderDifferences(rebuilt.get(order.order_id), order) : ['no events']).map((text) => `${order.order_id}: ${text}`)),
    ...[...rebuilt.keys()].filter((id) => !known.has(id)).map((id) => `${id}: events of an order that does not exist`),
  ]
}
