export const zh = {
  data: '数据文件 (XML)',
  heading: '发票',
  name: '购买方名称',
  save: '保存发票',
  taxNumber: '纳税人识别号',
  taxNumberHint: '选填',
  text: '更换购买方时，原发票以红字发票冲销。',
}

export const en: typeof zh = {
  data: 'As data (XML)',
  heading: 'Invoice',
  name: 'Name of the buyer',
  save: 'Save invoice',
  taxNumber: 'Tax number',
  taxNumberHint: 'Optional',
  text: 'For another buyer the earlier invoice is taken back with a credit note.',
}
