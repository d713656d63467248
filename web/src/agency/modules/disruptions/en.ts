import type zh from './zh'

export default {
  title: 'Disruptions',
  description: 'Cancellations, delays, moves, refunds and compensation of your PNRs, kept for 180 days. Let the passengers know.',
  reference: 'PNR or booking',
  empty: 'No disruptions',
  emptyText: 'When a train changes, the affected PNRs appear here and in your inbox.',
  superseded: 'It has changed again: see the latest',
  more: 'And {count} more: see all disruptions',
  callback: {
    add: 'Subscribe to callbacks',
    edit: 'Callback settings',
    heading: 'Disruption callbacks',
    text: 'From now on each disruption is posted to this address, signed and retried like the callback of a task.',
    key: 'API key that signs',
    disabledKey: '{name} (disabled: nothing is sent)',
    noKey: 'Create an API key first, to sign the callbacks.',
    deliveries: 'See deliveries',
    end: 'Unsubscribe',
  },
} satisfies typeof zh
