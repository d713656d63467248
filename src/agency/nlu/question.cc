#include "agency/nlu/question.h"

#include <array>

#include <fmt/format.h>

#include "platform/base/enum_table.h"

namespace chepiao::intents {
namespace {

struct question_wording {
  std::string_view code;
  std::string_view zh;
  std::string_view en;
};

// In the order of `doubt`.
constexpr auto kQuestionWordings = std::to_array<question_wording>({
    {"negated", "您说了“{}”。现在需要办理什么？", "You said “{}”. What would you like done now?"},
    {"inquiry", "“{}”像是在询问。要查看预订吗？请写明 PNR；如需办理，请直接写出操作。",
     "“{}” reads as a question. Do you want to see a booking? Give its PNR, or say what to do."},
    {"conditional",
     "任务提交后立即执行，不能附带“{}”这样的条件或时间。现在就办理吗？如果是，请去掉条件。",
     "A task runs at once and cannot depend on “{}”. Should it run now? If so, leave that out."},
    {"exception", "任务不能按“{}”排除一部分。具体要办理哪些？请逐一写明。",
     "A task cannot make the exception “{}”. Who or what exactly is it for?"},
    {"partial_ticketing",
     "出票包含 PNR 中的全部旅客和行程，不能限于“{}”。要全部出票吗？否则请先在订座系统中分离 PNR。",
     "Ticketing covers the whole PNR and cannot be limited to “{}”. Ticket all of it? If not, "
     "split the PNR in the reservation system first."},
    {"partial_cancellation",
     "只能取消整个 PNR 或写明姓名的旅客，不能按“{}”取消。要取消整个 PNR，还是哪几位旅客？",
     "Only a whole PNR or named passengers can be cancelled, not “{}”. Cancel the whole PNR, or "
     "which passengers?"},
    {"several_requests", "一个任务只能办理一项业务，而这里有“{}”。先办理哪一项？",
     "A task does one thing, and this has “{}”. Which comes first?"},
    {"unsupported", "任务无法办理“{}”。要去掉这项要求，还是改在订座系统中办理？",
     "No task can do “{}”. Leave it out, or do it in the reservation system?"},
    {"impossible_date", "“{}”不是今后一年内的有效日期。请问是哪一天？",
     "“{}” is not a date in the coming year. Which day do you mean?"},
    {"not_understood", "没有理解“{}”，它可能改变您的意思。能换个说法，或直接填写表单吗？",
     "“{}” was not understood and may change the meaning. Could you rephrase, or use the form?"},
    {"unclear_passengers",
     "无法确定“{}"
     "”是旅客，还是发消息或收消息的人。要为哪几位旅客办理？"
     "请只保留旅客姓名，一起写在操作之后，如“取消张三、李四”。",
     "“{}” may include who wrote or received the message. Who are the passengers? Name only "
     "them, in one list after the operation, as in “cancel John Smith and Mary Smith”."},
    {"not_offered",
     "没有找到与“{}”对应的票种、票价产品或附加服务。要改选一项，还是不带这项要求预订？",
     "No passenger type, fare or extra on sale matches “{}”. Choose another, or book without "
     "it?"},
    {"unclear_option", "无法确定“{}”适用于哪几位旅客，或它与其他要求冲突。请在表单中选择。",
     "It is unclear whom “{}” is for, or it conflicts with the rest. Please choose in the form."},
});

}  // namespace

question_text wording_of(question const& asked) {
  auto const& wording = enum_entry(kQuestionWordings, asked.about);
  return {.code = wording.code,
          .zh = fmt::format(fmt::runtime(wording.zh), fmt::join(asked.words, "、")),
          .en = fmt::format(fmt::runtime(wording.en), fmt::join(asked.words, ", "))};
}

}  // namespace chepiao::intents
