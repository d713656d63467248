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
    passengerCalls: 'Passengers to call',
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
  clock: {
    unconfirmed: {
      heading: 'Sales are stopped until the time is confirmed',
      text: 'The system clock says {system}, which is long after this server last ran. If that is wrong, correct the clock, and sales resume by themselves.',
    },
    behind: {
      heading: 'The system clock is behind the latest sales',
      text: 'It says {system}. If that is wrong, correct the clock. If it is right, confirm it. Until then, the next departures may not be on sale, and unpaid orders do not expire.',
    },
    changed: {
      heading: 'The system clock was changed',
      text: 'It says {system}, but the server’s time is {server}. If the system clock is right, confirm it. Otherwise correct the clock.',
    },
    doubtful: {
      heading: 'Please check the date',
      text: 'The system clock says {system}, over a week after this server last ran. If that is wrong, correct the clock. If it is right, confirm it. Sales go on, but backups, scheduled changes, reports and automatic refunds wait for up to a day.',
    },
    confirm: 'Confirm the time',
    question: 'Is it {system} now?',
    consequence: 'The server goes by this time: earlier departures are closed and expired records are deleted. This cannot be undone. You may have to sign in again.',
  },
  health: { heading: 'System health' },
} satisfies typeof zh
