#include "agency/nlu/phrases.h"

#include <array>

#include "agency/nlu/word_list.h"

namespace chepiao::intents {
namespace {

struct phrases {
  sense is;
  std::string_view all;  // with bars between them
};

constexpr auto kPhrases = std::to_array<phrases>({
    {sense::query,
     "吗|查询|查一下|查查|查|搜索|搜一下|搜|看看|看一下|有没有|还有|有票|余票|剩余|时刻表|时刻|"
     "几点|"
     "哪些|什么车|多少钱|"
     "search|search for|find|check|look for|availability|available|any|are there|is "
     "there|timetable|"
     "show|show me|how many|what|which|when"},
    {sense::book,
     "预订|预定|订购|订票|定票|买票|购票|购买|抢票|订|定|买|抢|book|buy|reserve|get me|i "
     "need|booking for"},
    {sense::look_up,
     "提取|调出|调取|查看|打开|显示|retrieve|display|open|pull up|look up|details of"},
    {sense::cancel,
     "取消|删除|删掉|去掉|移除|撤销|作废|退订|不要了|cancel|remove|delete|drop|take off"},
    {sense::refund, "退票|退掉|退款|退|refund"},
    {sense::issue, "出票|开票|打票|出掉|issue|issue the ticket|issue tickets|issue tickets for"},
    {sense::ticket_numbers,
     "票号|电子票号|客票号|ticket number|ticket numbers|ticket no|e-ticket number|e-ticket "
     "numbers"},
    {sense::authorize, "授权|开放权限|authorize|authorise|grant|grant access|share"},
    {sense::from, "从|由|自|from"},
    {sense::to, "到|至|去|往|回|前往|开往|飞往|to"},
    {sense::leaves, "出发|始发|动身"},
    {sense::people, "乘车人|乘机人|乘客|旅客|passenger|passengers|traveller|travellers"},
    {sense::unused,
     "改签|变更|高铁|动车|城际|特快|直达|往返|靠窗|过道|下铺|中铺|上铺|连座|最便宜|最早|最快|最晚|"
     "high-speed|"
     "high speed|"
     "bullet|direct|cheapest|earliest|fastest|window seat|aisle seat|return trip"},
    {sense::nothing,
     "请|请问|麻烦|帮我|帮忙|帮|我想要|我想|我要|我们|我|想要|想|要|你好|您好|你|您|一下|可以|"
     "能不能|能|你好吗|谢谢|呢|吧|啊|呀|"
     "的|了|有|还|没|几|火车票|车票|机票|票|火车|列车|车次|班次|车|站|名单|名字|名|叫|人|大人|成人|"
     "乘坐|坐|"
     "座位|座|时间|里面|里|上面|上|那个|那|这个|这|把|将|给|为|替|用|在|是|和|跟|与|及|以及|订单|"
     "编码|预约|"
     "身份证号|身份证|护照号|护照|证件|手机号|手机|电话|联系电话|内容|信息|情况|全部|所有|都|再|先|"
     "please|a|an|the|i|i'd|i want to|i want|i would like to|i'd like to|i would like|i'd "
     "like|want to|want|"
     "would like to|can you|could "
     "you|can|could|you|me|my|for|and|with|on|in|of|at|by|is|are|it|its|there|"
     "train|trains|ticket|tickets|seat|seats|class|pnr|order|booking|reservation|office|access|hi|"
     "hello|thanks|"
     "thank "
     "you|number|numbers|named|name|passport|id|phone|all|still|left|go|going|travel|some|get|do|"
     "does"},
});

}  // namespace

phrase_read read_phrase(std::string_view text) {
  auto out = phrase_read{};
  for (auto const& each : kPhrases) {
    if (auto const length = longest_word(text, each.all); length > out.length) {
      out = {each.is, length};
    }
  }
  return out;
}

}  // namespace chepiao::intents
