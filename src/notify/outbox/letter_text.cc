#include "notify/outbox/letter_text.h"

#include <utility>
#include <vector>

#include <fmt/format.h>

#include "notify/outbox/email_layout.h"
#include "notify/outbox/letter_templates.h"

namespace chepiao::outbound {
namespace {

constexpr auto kSender = std::string_view{"sender"};
constexpr auto kReferenceFact = "reference";  // emails queued by older releases lack it

std::string fact_name(std::string_view placeholder) {
  return std::string{placeholder.substr(placeholder.starts_with('#') ? 1 : 0)};
}

// Calls `on_text` and `on_fact` in the order of the template.
template <typename OnText, typename OnFact>
void walk(std::string_view text, OnText on_text, OnFact on_fact) {
  while (!text.empty()) {
    auto const open = text.find('{');
    on_text(text.substr(0, open));
    if (open == std::string_view::npos) {
      return;
    }
    auto const close = text.find('}', open);
    on_fact(text.substr(open + 1, close - open - 1));
    text.remove_prefix(close + 1);
  }
}

// One letter being written.
class pen {
 public:
  pen(letter const& about, std::string_view sender) : about_{about}, sender_{sender} {}

  std::string fill(std::string_view text) const {
    auto out = std::string{};
    walk(
        text, [&](std::string_view words) { out += words; },
        [&](std::string_view name) { out += fact(name); });
    return out;
  }

 private:
  std::string_view fact(std::string_view name) const {
    if (name.starts_with('#') && about_.facts.contains(kReferenceFact)) {
      return about_.facts.at(kReferenceFact);
    }
    return name == kSender ? sender_ : std::string_view{about_.facts.at(fact_name(name))};
  }

  letter const& about_;
  std::string_view sender_;
};

struct paragraph {
  block_style is{};
  std::string_view text;
  std::string_view target = {};  // of a link
};

paragraph paragraph_in(std::string_view text) {
  if (text.starts_with('[') && text.ends_with(')')) {
    auto const middle = text.find("](");
    return {.is = block_style::button,
            .text = text.substr(1, middle - 1),
            .target = text.substr(middle + 2, text.size() - middle - 3)};
  }
  if (text.starts_with('*') && text.ends_with('*')) {
    return {.is = block_style::highlight, .text = text.substr(1, text.size() - 2)};
  }
  return {.is = block_style::paragraph, .text = text};
}

std::optional<std::string> missing_in(std::string_view text, letter const& about) {
  auto missing = std::optional<std::string>{};
  walk(
      text, [](std::string_view) {},
      [&](std::string_view name) {
        if (name != kSender && !about.facts.contains(fact_name(name))) {
          missing = fact_name(name);
        }
      });
  return missing;
}

// The paragraphs of the template that this letter has.
std::vector<paragraph> paragraphs_of(std::string_view body, letter const& about) {
  auto out = std::vector<paragraph>{};
  while (!body.empty()) {
    auto const end = body.find("\n\n");
    auto const text = body.substr(0, end);
    if (!text.starts_with('?')) {
      out.push_back(paragraph_in(text));
    } else if (!missing_in(text, about)) {
      out.push_back(paragraph_in(text.substr(1)));
    }
    body.remove_prefix(end == std::string_view::npos ? body.size() : end + 2);
  }
  return out;
}

std::string_view test_note(language in) {
  return in == language::zh ? "测试票：通过沙箱支付，未实际付款。"
                            : "Test ticket: paid in the sandbox. No money was charged.";
}

std::string_view reference_note(language in) {
  return in == language::zh
             ? "预订号：{reference}。联系客服或到窗口办理时，请提供此号码。"
             : "Booking reference: {reference}. Please quote it when you contact us.";
}

std::string_view order_number_note(language in) {
  return in == language::zh ? "订单号：{order}" : "Order number: {order}";
}

paragraph order_link(language in) {
  return {.is = block_style::button,
          .text = in == language::zh ? "查看订单" : "View your booking",
          .target = "{order_link}"};
}

std::string_view order_link_note(language in) {
  return in == language::zh
             ? "行程结束后 30 天内，可通过上方链接查看车票、改签或退票。"
               "持有链接即可操作该订单，请勿转发。"
             : "The link above works until 30 days after your journey. Anyone who has it can view, "
               "change or refund your tickets, so keep it private.";
}

// What follows the text of an email about an order.
std::vector<paragraph> closing_of(letter const& about) {
  auto out = std::vector<paragraph>{};
  if (about.facts.contains(kOrderLinkFact)) {
    if (!about.content) {
      out.push_back(order_link(about.in));
    }
    out.push_back({.is = block_style::note, .text = order_link_note(about.in)});
  }
  if (about.facts.contains(kReferenceFact)) {
    out.push_back({.is = block_style::note, .text = reference_note(about.in)});
    if (about.facts.contains("order")) {
      out.push_back({.is = block_style::note, .text = order_number_note(about.in)});
    }
  }
  return out;
}

email_block attachment_note(std::vector<mail_attachment> const& files, language in) {
  auto const zh = in == language::zh;
  auto out = email_block{.style = block_style::note, .text = zh ? "附件：" : "Attached: "};
  for (auto const& file : files) {
    out.text += (&file == &files.front() ? "" : zh ? "、" : ", ") + file.name;
  }
  return out;
}

}  // namespace

std::optional<std::string> missing_fact(letter const& about) {
  auto const wanted = about.content ? letter_template{} : template_of(about.kind, about.in);
  auto used = std::string{wanted.subject};
  for (auto const& each : paragraphs_of(wanted.body, about)) {
    used.append(each.text).append(each.target);
  }
  if (about.facts.contains(kAttachmentFact)) {
    used += fmt::format("{{{}}}{{{}}}", kAttachmentNameFact, kAttachmentTypeFact);
  }
  return missing_in(used, about);
}

letter_text text_of(letter const& about,
                    std::string_view sender,
                    email_brand const& brand,
                    std::vector<mail_attachment> rendered) {
  auto const with = pen{about, sender};
  auto content = about.content.value_or(email_content{});
  auto const append = [&](std::vector<paragraph> const& paragraphs) {
    for (auto const& p : paragraphs) {
      content.blocks.push_back({p.is, with.fill(p.text), with.fill(p.target)});
    }
  };
  if (!about.content) {
    auto const wanted = template_of(about.kind, about.in);
    content.subject = with.fill(wanted.subject);
    append(paragraphs_of(wanted.body, about));
  }
  if (about.facts.contains(kTestFact)) {
    content.blocks.insert(content.blocks.begin(),
                          email_block{block_style::highlight, std::string{test_note(about.in)}});
  }
  if (!rendered.empty()) {
    content.blocks.push_back(attachment_note(rendered, about.in));
  }
  append(closing_of(about));
  auto out = lay_out(content, about.in, sender, brand);
  out.attachments = std::move(rendered);
  if (auto const file = about.facts.find(kAttachmentFact); file != about.facts.end()) {
    out.attachments.push_back({.name = about.facts.at(kAttachmentNameFact),
                               .type = about.facts.at(kAttachmentTypeFact),
                               .bytes = file->second});
  }
  return out;
}

}  // namespace chepiao::outbound
