import type zh from './zh'

export default {
  title: '@:invoice.heading',
  description: 'All issued documents, newest first. Issue one on its booking’s page.',
  number: 'Number',
  date: 'Date',
  buyer: 'Buyer',
  booking: 'Booking',
  monthly: 'All of {month}',
  bill: 'Bill',
  tax: 'Tax',
  total: 'Total',
  empty: 'Nothing has been issued yet',
} satisfies typeof zh
