#include "server/health/alert_message.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "platform/i18n/local_format.h"
#include "platform/text/ascii.h"
#include "platform/text/utf8.h"

namespace chepiao::health {
namespace {

using outbound::block_style;

constexpr auto kCauseBytesMax = std::size_t{400};

std::string pick(language in, char const* zh, char const* en) {
  return in == language::zh ? zh : en;
}

std::string labelled(std::string const& label, std::string const& value, language in) {
  return label + pick(in, "：", ": ") + value;
}

std::string state_word(bool is_alert, language in) {
  return is_alert ? pick(in, "告警", "Alert") : pick(in, "已恢复", "Resolved");
}

// "Alert: Disk, Backup; Resolved: Email"
std::string headline(std::span<alert_change const> changes, language in) {
  auto out = std::string{};
  for (auto const is_alert : {true, false}) {
    auto labels = std::vector<std::string>{};
    for (auto const& each : changes) {
      if (each.found.is_alert() == is_alert) labels.push_back(each.of->label.in(in));
    }
    if (labels.empty()) continue;
    if (!out.empty()) out += pick(in, "；", "; ");
    out += labelled(state_word(is_alert, in), local_list(labels, in), in);
  }
  return out;
}

outbound::email_block card_of(alert_change const& change, seconds utc_offset, language in) {
  auto const& found = change.found;
  auto out = outbound::email_block{
      .style = block_style::card,
      .text = labelled(state_word(found.is_alert(), in), change.of->label.in(in), in),
      .rows = {{pick(in, "状态", "Status"), found.summary.in(in)},
               {pick(in, "发现于", "Noticed"), numeric_time(change.since, utc_offset, in)}}};
  if (!found.cause.empty()) {
    out.rows.push_back({pick(in, "原因", "Cause"),
                        shortened(blank_controls(repaired_utf8(found.cause)), kCauseBytesMax)});
  }
  if (found.is_alert()) {
    out.rows.push_back({pick(in, "处理建议", "What to do"), change.of->advice.in(in)});
  }
  return out;
}

}  // namespace

alert_message write_alert(std::span<alert_change const> changes,
                          alert_context const& context,
                          language in) {
  auto out = alert_message{};
  auto& blocks = out.email.blocks;
  out.email.subject = headline(changes, in) + " · " + context.operator_name;
  for (auto const& each : changes) {
    auto const& card = blocks.emplace_back(card_of(each, context.utc_offset, in));
    if (changes.size() > 1) out.text += card.text + "\n";
    for (auto const& row : card.rows) {
      out.text += labelled(row.label, row.value, in) + "\n";
    }
    out.text += "\n";
  }
  if (!context.site.empty()) {
    auto const link = fmt::format("{}/console{}", trim_end(context.site, "/"),
                                  changes.size() == 1 ? changes.front().of->page : "");
    blocks.push_back({block_style::button, pick(in, "打开控制台", "Open the console"), link});
    out.text += link;
  }
  out.text = std::string{trim_end(out.text, "\n")};
  auto note = pick(in, "您是管理员，因此收到此邮件。", "You get this email as an administrator.");
  if (std::ranges::any_of(changes, &finding::is_alert, &alert_change::found)) {
    note += pick(in, "问题加重或恢复时会再次通知您。",
                 " You will get another if the problem gets worse, and when it is over.");
  }
  blocks.push_back({block_style::note, std::move(note)});
  return out;
}

}  // namespace chepiao::health
