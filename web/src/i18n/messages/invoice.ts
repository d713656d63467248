export const zh = {
  credit_note: '红字发票',
  heading: '发票',
  invoice: '发票',
  name: '发票抬头',
  none: '此订单没有可开票的金额。',
  save: '下载发票',
  taxNumber: '纳税人识别号',
  taxNumberHint: '选填',
  text: '修改抬头后将重新开具，原发票以红字发票冲销。',
}

export const en: typeof zh = {
  credit_note: 'Credit note',
  heading: 'Invoices',
  invoice: 'Invoice',
  name: 'Name or company',
  none: 'There is nothing to invoice for this booking.',
  save: 'Download invoice',
  taxNumber: 'Tax number',
  taxNumberHint: 'Optional',
  text: 'If you change these details later, we cancel the invoice with a credit note and issue a new one.',
}
