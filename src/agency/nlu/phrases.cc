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
     "查询|查一下|查查|查|搜索|搜一下|搜|看|看看|看一下|瞅|瞧|找|核对|核实|确认一下|确认下|"
     "问一下|问问|问下|了解|询价|报价|报个价|有票|有位|有座|余票|余位|剩余|时刻表|时刻|告诉我|"
     "发我|发给我|发一下|发过来|列一下|看一眼|刷一下|刷下|查下|瞄|问个价|问价|比价|什么价|"
     "search|search for|find|check|look|look for|looking for|availability|available|avail|any|"
     "anything|timetable|schedule|options|show|show me|list|see|tell me|send me|quote|verify|"
     "checking|looking"},
    {sense::book,
     "预订|预定|订购|订票|定票|买票|购票|购买|抢票|订|定|买|抢|订座|定座|订位|定位|占座|占位|"
     "占个座|占个位|占|下单|留位|留个位|留座|建编码|建个编码|做个编码|做编码|生成编码|留个位子|"
     "留个位置|留个座|留个座位|新建|建个|建一个|创建|做个记录|做个pnr|锁位|锁座|锁个位|代订|"
     "book|buy|reserve|purchase|make a booking|make a reservation|create a booking|create a pnr|"
     "new booking|hold a seat|hold seats|create|set up a booking"},
    {sense::look_up,
     "提取|提|提出|提出来|调|调出|调出来|调取|查看|打开|显示|拉出来|拉一下|详情|明细|读|读取|"
     "导出|列出|找出|查出|拉出|retrieve|display|open|pull|pull up|bring up|look up|view|fetch|"
     "extract|read|details|info|information"},
    {sense::cancel,
     "取消|删除|删掉|删|去掉|去除|移除|移出|剔除|拿掉|拿下来|踢掉|减掉|撤销|撤掉|撤下来|撤|消掉|"
     "销掉|清掉|清了|清位|放掉|放了|释放|作废|退订|xe掉|xe了|拉掉|划掉|减去|除名|清除|消了|废掉|"
     "减人|cancel|cxl|remove|delete|drop|scrap|kill|off|out of|call off|release"},
    {sense::refund, "自愿退票|自愿退|退票|退掉|退款|退|refund"},
    {sense::issue,
     "出票|开票|打票|出掉|出|票开了|初票|出漂|票开一下|票开出来|票打出来|票打了|开出来|出出来|"
     "issue|issuing|ticketing|good to ticket|get it ticketed|get it issued"},
    {sense::ticket_numbers,
     "票号|票号码|票的号码|客票号|电子票号|电子客票号|客票号码|票号给我|ticket number|"
     "ticket numbers|ticket no|ticket nos|ticket #|e-ticket number|e-ticket numbers|"
     "eticket number|eticket numbers|tkt no|tkt number|tkt numbers"},
    {sense::authorize,
     "授权|受权|授个权|授一下权|授下权|开放权限|开权限|开个权限|开通权限|加授权|加个授权|权限|"
     "共享|开放|添加授权|增加授权|做授权|authorize|authorise|auth|authorization|authorisation|"
     "grant|access|permission|share"},
    {sense::gives_up,
     "不要了|不需要了|不走了|不去了|不飞了|不坐了|去不了|走不了|来不了|去不成|走不成|不能去了|"
     "不能走了|不想去了|不想要了|不出行了|行程取消了|不去啦|不走啦|不要啦|不来了|不参加了|"
     "不出差了|飞不了|不飞啦|临时不去了|临时不走了|临时不飞了|临时去不了|临时走不了|"
     "not travelling|not traveling|not going|not flying|not coming|isn't travelling|"
     "isn't traveling|isn't going|isn't flying|isn't coming|aren't going|aren't travelling|"
     "aren't traveling|no longer needed|no longer travelling|no longer traveling|can't make it|"
     "can't go|can't travel|won't be travelling|won't be traveling|dropped out|don't need it|"
     "doesn't need it|doesn't want it|no longer needs it|no longer wants it|not needed anymore|"
     "is no longer going|no longer going|no longer flying|no longer required|can't come|"
     "can't fly"},
    {sense::negation,
     "不|别|勿|甭|不要|不用|不必|无需|不需要|不想|不是|而不是|不能|不可以|不准|不许|不得|禁止|"
     "严禁|切勿|千万别|千万不要|暂不|暂时不|暂时别|不考虑|没让你|没叫你|没说|停止|没必要|用不着|"
     "不让|谁让你|谁叫你|no|not|don't|dont|do not|never|no need|no need to|doesn't|shouldn't|"
     "mustn't|can't|cannot|won't|didn't|stop|without|instead of|rather than|avoid|skip|neither|"
     "nor|never mind|must not|should not|isn't|aren't"},
    {sense::exception,
     "除了|除|除去|排除|不含|不包括|避开|except|except for|excluding|exclude|apart from|"
     "other than|besides|all but|everyone but|everybody but|anything but|any airline but"},
    {sense::excepted, "除外|以外|之外|就算了"},
    {sense::keep,
     "保留|留着|留下|留|不动|别动|不要动|不用动|不变|照常|照旧|照走|照飞|正常走|正常出行|继续走|"
     "还走|还去|还要走|还要去|不受影响|不要碰|别碰|别管|不用管|继续|还坐|还飞|还是要走|都走|"
     "都去|照样走|正常出发|keep|keeping|stay|stays|remain|remains|unchanged|still going|"
     "still travelling|still traveling|still flying|don't touch|leave|still flies|still goes|"
     "still travels|as is"},
    {sense::correction,
     "不对|哦不|啊不|呃不|不不|不不不|说错了|打错了|写错了|发错了|搞错了|错了|更正|口误|应该是|"
     "算了|no wait|wait no|i mean|i meant|make that|make it|scratch that|correction|actually|"
     "sorry"},
    {sense::change, "改|改成|改为|改到|换|换成|换到|change|switch|move"},
    {sense::condition,
     "如果|要是|假如|若|万一|只要是|除非|否则|不然|的话|前提|或者|或|要么|看情况|可能|也许|考虑|"
     "没有就|不行就|没票就|有就|有的话|if|unless|provided|as long as|in case|otherwise|or|"
     "either|maybe|might|depending"},
    {sense::postponed,
     "等|等等|等下|等会|待会|一会|过会|稍后|稍等|晚点|迟点|回头|改天|以后|之后|后|再说|暂缓|"
     "暂停|暂时|缓|放一放|放着|不急|不着急|别急|到时候|下周|想想|再看|再看看|再定|待定|押后|"
     "推迟|延后|问问客人|问下客人|再问问|再确认|核对完|确认完|later|wait|until|till|once|after|"
     "before|yet|hold|hold off|on hold|postpone|pending|next week|as soon as|hang on|when paid|"
     "when they|when payment|when i|when we"},
    {sense::then, "就|再|才|然后|接着|then"},
    {sense::only, "只|仅|只是|只要|单独|直接|而是|但|但是|不过|光把|only|just|but|instead"},
    {sense::asks, "吗|么|嘛|呢|能不能|可不可以|能否|可否|?"},
    {sense::inquires,
     "是否|是不是|有没有|有无|了没|了没有|没有|没|未|还没|要不要|用不用|需不需要|该不该|会不会|"
     "飞不飞|开不开|通不通|"
     "出没出|出不出|退不退|在不在|对不对|对吧|是吧|怎么|怎样|咋|如何|为什么|为啥|什么|啥|多少|"
     "多久|几|哪|谁|何时|请问|已|已经|被|成功|失败|状态|情况|时限|期限|出完票|出好票|出过票|"
     "出的票|费用|手续费|规则|政策|原因|出票后的|正在|what|what's|whats|which|when|why|how|who|"
     "who's|where|whether|check if|see if|know if|tell me if|is there|are there|is it|has|"
     "have you|have we|did|does|was|were|should|shall|can i|can we|could i|may i|do i|do we|"
     "do you|been|already|status|deadline|time limit|issued|ticketed|cancelled|canceled|removed|"
     "refunded|authorized|authorised|fee|fees|penalty|rules|policy|do they"},
    {sense::modal, "能|可以|可|方便|can|could"},
    {sense::request,
     "请|麻烦|烦请|劳驾|劳烦|拜托|辛苦|帮我|帮忙|帮|给我|替我|please|pls|plz|kindly"},
    {sense::polite_question,
     "好吗|好么|好不|好不好|好嘛|请问可以帮|请问能帮|请问能不能帮|请问能否帮|can you|could you|"
     "would you|will you|can u|would you mind"},
    {sense::tag_question, "行吗|行么|行不|行不行|可以吗|可以么|可以不|成吗"},
    {sense::wants,
     "要|想|想要|需要|要求|来|还要|want|wants|need|needs|would like|i'd like|get me|give me"},
    {sense::reason,
     "已付款|已经付款|付款了|付过款|付完款|付钱了|付过钱|付了|已付|已支付|款已付|款已到|"
     "款已到账|款到了|款已收|款已收到|已收款|款收到了|钱收到了|钱已收到|钱到了|钱付了|"
     "钱已经付了|钱已经到了|钱已到账|钱到账了|款到账了|到账了|已到账|已转账|已打款|打款了|"
     "确认了|已确认|已经确认|确认好了|确认过了|确认无误|核对无误|核对过了|核对好了|无误|没问题|"
     "没错|同意了|批了|审批通过|审批过了|催了|在催|催得急|等着要|行程有变|行程变了|计划有变|"
     "改主意了|有事|临时有事|生病了|病了|订错了|订重了|订重复了|重复了|重复预订|没用了|"
     "会议取消了|还没出票|快到时限了|时限快到了|满意|满意了|同意|接受|接受了|认可|认可了|ok了|"
     "点头了|定了下来|定下来了|确定了|敲定了|说好了|谈好了|核实过了|核对完了|核对完毕|对过了|"
     "都对|正确|审批通过了|审核通过|审核过了|批准了|批下来了|审批好了|审批完了|付好了|付清了|"
     "结清了|款付了|付了款|付了钱|付完钱了|给钱了|钱给了|转账了|转钱了|钱转了|钱已转|钱已付|"
     "款已结|收到款了|收到钱了|钱收了|款收了|款已经到了|款已经收到|票款已收|票款已到|票款到了|"
     "票款收到了|已收到|支付了|支付成功|付款成功|催着要|急着要|等着呢|快过期了|快到期了|"
     "快超时了|要过期了|马上到时限了|没付款|没付钱|未付款|一直没付款|嫌贵|太贵了|反悔了|变卦了|"
     "改行程了|改计划了|计划变了|行程变更|行程变动|有变|出差取消了|活动取消了|会议改期了|"
     "改坐飞机了|改坐高铁了|改坐火车了|改高铁了|改开车了|自己买了|别处买了|订多了|重订了|"
     "重复订了|重复|订错|测试|没用|用不上了|请假了|住院了|感冒了|发烧了|离职了|身体不舒服|"
     "家里有事|有急事|赶不上|签证没下来|签证没过|拒签了|黄了|不用留了|不留了|别留了|不用保留了|"
     "不保留了|在机场等着|在机场|在等|在等着|会议延期了|会议推迟了|行程推迟了|活动推迟了|填错了|"
     "录错了|输错了|款项已结清|款项已到|款项已收|款项已付|已结清|已付清|已审批|已批准|已核对|"
     "已核实|已经到账|已经转账|已经支付|已经审批|确定要了|确认要了|确定要走|确定走了|has paid|"
     "have paid|paid|payment received|payment is in|has confirmed|confirmed|approved|"
     "plans changed|changed plans|changed their mind|duplicate|a duplicate|trip is off|is sick|"
     "good to go|all good|payment confirmed|payment cleared|payment came through|"
     "got the payment|has approved|agreed|accepted|looks good|is fine|is correct|"
     "changed his mind|changed her mind|trip cancelled|trip is cancelled|meeting cancelled|"
     "booked by mistake|booked twice|backed out|cancelled the trip|canceled the trip|"
     "cancelled their trip|called off the trip"},
    {sense::unsupported,
     "病退|因病|非自愿|航变|全额退|免费退|退差价|退税|"
     "改签|改签成|"
     "改期|变更|更改|修改|改名|升舱|降舱|换开|签转|分离|拆分|拆|合并|加人|添加|增加|恢复|"
     "撤回|收回|废票|值机|选座|行李|餐|轮椅|保险|发票|行程单|报销|备注|候补|酒店|宾馆|租车|接机|"
     "签证|天气|充值|余额|密码|rebook|reschedule|reissue|upgrade|split|void|revoke|undo|restore|"
     "reinstate|rename|add|check in|check-in|baggage|luggage|meal|wheelchair|insurance|invoice|"
     "receipt|waitlist|hotel|taxi|visa|weather|password|balance"},
    {sense::whole,
     "全部|所有|所有人|全员|整个|整单|整条|整张|整笔|全程|全|全都|统统|大家|俩都|whole|entire|"
     "entirely|completely|all|everyone|everybody|everything"},
    {sense::each, "都|一起|一块|both|together"},
    {sense::others,
     "其他|其它|其余|别的|别人|剩下|余下|另外|其他人|其余人|other|others|the rest|everyone else|"
     "everybody else"},
    {sense::people,
     "乘车人|乘机人|乘客|旅客|人|他|她|名字|名单|个客人|位客人|的客人|把客人|一人|本人|经理|"
     "主任|总监|小姐|太太|夫人|医生|教授|局长|处长|passenger|passengers|pax|traveller|"
     "travellers|traveler|travelers|him|her|his|he|she|he's|she's|name|my ticket|my seat|"
     "'s seat|her seat|his seat"},
    {sense::within, "里|里面|里边|中"},
    {sense::part,
     "其中|部分|一半|第一|第二|第三|最后|段|航段|一段|后半|前半|有个|有人|俩|segment|segments|"
     "leg|sector|half|partial|partially|some|one of"},
    {sense::leg,
     "去程|回程|返程|单程|往返|来回|outbound|inbound|return|one way|one-way|round trip|"
     "return trip"},
    {sense::from, "从|由|自|出发地|出发站|from"},
    {sense::to, "到|至|去|往|回|前往|开往|飞往|目的地|到达站|赶到|to"},
    {sense::leaves, "出发|始发|动身|起飞"},
    {sense::unknown, "联系人"},  // until a name and a number follow
    {sense::using_office, "用|通过|using"},
    {sense::preference,
     "直达|直飞|最便宜|便宜|便宜点|最早|最快|最晚|早班|晚班|早班机|首班|末班|复兴号|和谐号|"
     "direct|cheap|cheapest|earliest|fastest|latest|nonstop|non-stop"},
    {sense::unused,
     "靠窗|过道|下铺|中铺|上铺|连座|中转|转机|经停|红眼|廉航|共享航班|退改|可退改|可以退改|"
     "能退改|带行李|含行李|有行李|能改签|可改签|金卡|银卡|白金卡|常旅客|常客|window|window seat|"
     "aisle|aisle seat|lower berth|red-eye|stopover|stopovers"},
    {sense::trip,
     "火车|列车|车次|班次|车|站|趟|班|那趟|这趟|一趟|那班|这班|一班|名|叫|姓名|大人|成人|乘坐|"
     "乘|搭|坐|走|座|舱位|席别|卧铺|时间|日期|当天|那天|出差|出行|回家|回老家|旅游|有|还|还有|"
     "分别|各|张票|位|身份证号|身份证号码|身份证|护照号|护照|证件|证件号|手机号|手机号码|手机|"
     "电话|电话号码|联系电话|联系方式|联系手机|号码|内容|席位|坐席|乘车|乘机|航线|路线|那一班|"
     "联系人电话|如下|不要保险|不用保险|不买保险|性别|男|女|出去|退休|定居|选了|选好了|看好了|"
     "看中了|挑了|同事|朋友|本人乘坐|春节回家|过年|过完年|过了元旦|过完元旦|过完春节|春运|"
     "出发日期|航段信息|a|an|train|trains|seat|class|number|numbers|named|names|passport|id|"
     "phone|mobile|tel|contact|still|left|go|going|travel|travelling|traveling|leaving|"
     "departing|there|by|as|adult|berth|berths"},
    {sense::booking,
     "订单|编码|记录|单子|单|预约|订座记录|记录编号|编号|订单号|行程|订的|定的|高铁订单|"
     "火车订单|火车编码|我的订单|我的编码|我的预订|我们的订单|pnr|order|booking|reservation|"
     "record|locator|itinerary|trip|train booking|train order|rail booking|flight booking"},
    {sense::nothing,
     "我|我们|咱|你|您|你们|他们|你好|您好|你好吗|在吗|在不|亲|老师|师傅|老板|哈喽|喂|早上好|"
     "上午好|下午好|晚上好|谢谢|谢了|谢啦|多谢|感谢|不好意思|打扰了|抱歉|好|好的|行|就行|就好|"
     "就可以|即可|嗯|呃|额|哦|噢|喔|哎|唉|诶|啊|呀|哈|啦|嘞|咯|喽|呗|哟|吧|的|了|掉|着|上|上面|"
     "下|一下|一下子|个|那|这|那个|这个|这张|这条|这笔|这边|那边|那就|这就|就是|该|此|它|把|将|"
     "给|为|替|对|向|让|在|是|和|跟|与|及|以及|并|并且|也|先|还是|现在|现在就|马上|立即|立刻|"
     "赶紧|赶快|尽快|抓紧|快|快点|速度|急|急着|加急|着急|紧急|顺便|务必|记得|别忘了|不要忘了|"
     "别忘记|不用等了|别等了|不等了|别拖了|不用再问|确认|确定|正常|安排|处理|操作|办理|办|进行|"
     "执行|做|客人|客户|顾客|领导|财务|把客人的|说|因为|所以|先生|女士|票|火车票|车票|机票|客票|"
     "电子票|电子客票|座位|位子|位置|信息|价格|票价|总价|票款|金额|office号|🙏|👌|😊|🙂|👍|收到|"
     "好嘞|好滴|好了|对了|那么|嗨|早|早啊|哥|姐|美女|帅哥|亲爱的|各位|打扰|辛苦了|麻烦了|感激|"
     "非常感谢|火速|赶|快些|尽早|从速|干脆|彻底|放心|决定|刚才|刚刚|刚|之前的|帮个忙|铁路|手续|"
     "一定|一定要|肯定|办一下|弄|搞|给办了|总之|其实|速|速速|就这样|这样|按现在的价格|"
     "按这个价格|按这个价|按原价|不用再确认|不用确认|不用问了|别犹豫|不改了|不用改了|不好意思啊|"
     "没事|可以了|来电|打电话来|这会儿|重复的编码|重复的订单|是重复的|走月结|月结|挂账|the|this|"
     "that|these|i|i'd|i'm|we|we'd|us|me|my|our|you|they|them|their|it|it's|its|'s|is|are|be|"
     "for|and|with|on|in|of|at|so|also|too|now|right now|right away|straight away|immediately|"
     "asap|urgent|urgently|quickly|anymore|any more|go ahead|go ahead with|proceed|let's|ready|"
     "get|give|take|do|up|ok|okay|yes|yeah|um|uh|er|oh|hi|hey|hello|good morning|good afternoon|"
     "thanks|thx|thank you|many thanks|cheers|don't forget to|don't wait|because|client|"
     "customer|says|ticket|tickets|e-ticket|e-tickets|tkt|tkts|tix|seats|office|fare|price|"
     "total|mr|mrs|ms|miss|rail|air|team|guys|dear|please do|thanks a lot|very much|for us|"
     "appreciated|3q|tks|ty|train ticket|train tickets|let|12306|this one|that one|we're|"
     "they're|i've|we've"},
});

}  // namespace

phrase_read read_phrase(std::string_view text) {
  auto out = phrase_read{};
  if (text.starts_with("订单程")) text = text.substr(0, kHanBytes);  // not 订单
  for (auto const& each : kPhrases) {
    if (auto const length = longest_word(text, each.all); length > out.length) {
      out = {each.is, length};
    }
  }
  return out;
}

}  // namespace chepiao::intents
