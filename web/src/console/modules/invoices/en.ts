import type zh from './zh'

export default {
  title: 'Invoices',
  description: 'All invoices and credit notes, newest first. Issue one on its booking’s page.',
  number: 'Number',
  date: 'Date',
  buyer: 'Buyer',
  booking: 'Booking',
  monthly: 'All of {month}',
  tax: 'Tax',
  total: 'Total',
  empty: 'No invoices yet',
} satisfies typeof zh
