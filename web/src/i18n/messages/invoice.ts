export const zh = {
  data: '下载 XML',
  heading: '开具发票',
  name: '发票抬头',
  save: '下载发票',
  taxNumber: '纳税人识别号',
  taxNumberHint: '选填',
  text: '修改抬头后将重新开具，原发票以红字发票冲销。',
}

export const en: typeof zh = {
  data: 'Download XML',
  heading: 'Get an invoice',
  name: 'Name or company',
  save: 'Download invoice',
  taxNumber: 'Tax number',
  taxNumberHint: 'Optional',
  text: 'If you change these details later, we cancel the invoice with a credit note and issue a new one.',
}
