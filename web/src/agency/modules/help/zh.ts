export default {
  title: '帮助与文档',
  search: '搜索帮助',
  searchExample: '例如：40101、回调、待人工',
  topicList: '帮助主题',
  topics: { guide: '使用指南', faq: '常见问题', signing: '接口与签名', terminal: '编写终端', errors: '错误码', host: '主机指令' },
  found: '找到 {count} 条',
  notFound: '没有找到相关内容',
  notFoundText: '请换一个关键词，或查看接口文档。',
  open: '打开“{page}”',
}
