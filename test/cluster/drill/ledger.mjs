// The outside ledger: every write that the cluster acknowledged, as its client saw it.

/** What must not change about an order unless its buyer changes it. */
export function orderFacts(order) {
  return {
    id: order.order_id,
    status: order.status,
    total: order.total.amount,
    refunded: order.refunded.amount,
    passenger: order.tickets[0].passenger.name,
    tickets: order.tickets.map((ticket) => ({
      status: ticket.status, departure: ticket.departure_id, seat: `${ticket.coach}-${ticket.seat}`, from: ticket.from.code, to: ticket.to.code,
    })),
  }
}

export class Ledger {
  /** Order id to its facts in the last acknowledgement. */
  orders = new Map()
  /** {id, order}, for each payment made at the provider. */
  payments = []
  /** {id, name, token} */
  accounts = []
  /** {id, name} */
  travellers = []
  /** {id, name} */
  watchJobs = []
  /** {id, name} */
  tasks = []
  /** The ids of the tasks whose result was acknowledged. */
  taskResults = new Set()
  /** {id, name}: the number and the comment. */
  catalogVersions = []
  revokedTokens = []
  /** Where and when a revoked token was accepted. */
  revivedTokens = []

  recordOrder(order) {
    this.orders.set(order.order_id, orderFacts(order))
  }

  counts() {
    return {
      orders: this.orders.size,
      payments: this.payments.length,
      refunds: [...this.orders.values()].filter((order) => order.refunded > 0).length,
      accounts: this.accounts.length,
      travellers: this.travellers.length,
      watchJobs: this.watchJobs.length,
      tasks: this.tasks.length,
      taskResults: this.taskResults.size,
      catalogVersions: this.catalogVersions.length,
      revokedTokens: this.revokedTokens.length,
    }
  }
}
