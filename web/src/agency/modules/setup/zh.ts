export default {
  title: '初始设置',
  heading: '公司信息',
  text: '以后可以回到本页修改。',
  name: '公司名称',
  nameHint: '显示在控制台中',
  zoneHint: '用于时间显示、账单和每日统计',
  finish: '保存并继续',
}
