import type zh from './zh'

export default {
  title: 'Dashboard',
  updated: 'Updated at {time}',
  empty: 'Your roles include nothing that the dashboard shows',
  sales: {
    heading: 'Today’s sales',
    tickets: 'Net tickets today',
    revenue: 'Revenue today',
    orders: 'Orders today',
    refunded_tickets: 'Tickets refunded today',
    lastWeek: '{value} by this time last week',
    chart: 'Running total',
    chartText: 'Today and the same day last week, by hour.',
    measures: { revenue: 'Revenue', tickets: 'Tickets' },
    today: 'Today',
    weekAgo: 'Last week ({date})',
  },
  attention: {
    heading: 'Needs attention',
    failedPayments: 'Failed payments today',
    retriedPayments: 'Payments with an unknown result',
    refundsDue: 'Refunds due',
    failingRefunds: 'Failed refunds, retrying',
    disputes: 'Open disputes',
    failedEmails: 'Failed emails',
    waitingEmails: 'Queued emails',
    providerErrors: 'Provider errors in 24 hours',
  },
  departures: { average: 'Average load today: {load}', heading: 'Next departures', all: 'All departures', train: 'Service', departs: 'Departs', route: 'Route', load: 'Peak load', empty: 'No departures in the next month' },
  waitlist: { heading: 'Waitlist demand', total: 'Passengers: {passengers} · Orders: {orders}', waiting: 'Waiting', empty: 'Nobody is on the waitlist' },
  health: { heading: 'System health', metrics: 'All metrics' },
} satisfies typeof zh
