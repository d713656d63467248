#include "notify/outbox/letter_text.h"

#include <vector>

#include <fmt/format.h>

#include "notify/outbox/letter_templates.h"
#include "platform/text/ascii.h"
#include "platform/text/markup_text.h"

namespace chepiao::outbound {
namespace {

constexpr auto kSender = std::string_view{"sender"};
constexpr auto kReferenceFact = "reference";  // emails queued by older releases lack it

std::string fact_name(std::string_view placeholder) {
  return std::string{placeholder.substr(placeholder.starts_with('#') ? 1 : 0)};
}

enum class markup : std::uint8_t { none, html };

// Control characters would break a subject's line, and mean nothing in a fact.
std::string written(std::string_view fact, markup as) {
  auto const plain = blank_controls(fact);
  return as == markup::none ? plain : markup_text(plain, escape_quotes::both);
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

  std::string fill(std::string_view text, markup as) const {
    auto out = std::string{};
    walk(
        text,
        [&](std::string_view words) { out += as == markup::html ? written(words, as) : words; },
        [&](std::string_view name) { out += written(fact(name), as); });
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
  enum class form : std::uint8_t { words, link, code };
  form is{};
  std::string_view text;
  std::string_view target = {};  // of a link
};

paragraph paragraph_in(std::string_view text) {
  if (text.starts_with('[') && text.ends_with(')')) {
    auto const middle = text.find("](");
    return {.is = paragraph::form::link,
            .text = text.substr(1, middle - 1),
            .target = text.substr(middle + 2, text.size() - middle - 3)};
  }
  if (text.starts_with('*') && text.ends_with('*')) {
    return {.is = paragraph::form::code, .text = text.substr(1, text.size() - 2)};
  }
  return {.is = paragraph::form::words, .text = text};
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

std::string plain(paragraph const& p, pen const& with) {
  auto const words = with.fill(p.text, markup::none);
  switch (p.is) {
    case paragraph::form::link:
      return words + ":\n" + with.fill(p.target, markup::none);
    case paragraph::form::code:
      return "    " + words;
    case paragraph::form::words:
      break;
  }
  return words;
}

std::string html(paragraph const& p, pen const& with) {
  auto const words = with.fill(p.text, markup::html);
  switch (p.is) {
    case paragraph::form::link: {
      auto const target = with.fill(p.target, markup::html);
      return fmt::format(
          R"(<p style="margin:24px 0"><a href="{0}" style="background:#1d4ed8;color:#fff;padding:12px 20px;border-radius:6px;text-decoration:none;font-weight:600">{1}</a></p><p style="font-size:13px;color:#475569;word-break:break-all">{0}</p>)",
          target, words);
    }
    case paragraph::form::code:
      return fmt::format(R"(<p style="font-size:20px;font-weight:600;margin:20px 0">{}</p>)",
                         words);
    case paragraph::form::words:
      break;
  }
  return fmt::format("<p>{}</p>", words);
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
  return {.is = paragraph::form::link,
          .text = in == language::zh ? "查看订单" : "View your booking",
          .target = "{order_link}"};
}

std::string_view order_link_note(language in) {
  return in == language::zh
             ? "行程结束后 30 天内，可通过此链接查看车票、改签或退票。"
               "持有链接即可操作该订单，请勿转发。"
             : "Use this link to view, change or refund your tickets. It works until 30 days after "
               "your journey. Anyone who has it can manage your booking, so keep it private.";
}

constexpr auto kPage =
    R"(<!doctype html><html lang="{lang}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1"><title>{subject}</title></head><body style="margin:0;background:#f1f5f9"><div style="max-width:560px;margin:0 auto;padding:24px;background:#fff;color:#0f172a;font:16px/1.6 system-ui,'PingFang SC','Microsoft YaHei',sans-serif"><p style="font-weight:700;color:#1d4ed8">{sender}</p>{body}<p style="font-size:13px;color:#475569;border-top:1px solid #e2e8f0;padding-top:16px;margin-top:32px">{end}</p></div></body></html>
)";

}  // namespace

std::optional<std::string> missing_fact(letter const& about) {
  auto const wanted = template_of(about.kind, about.in);
  auto used = std::string{wanted.subject};
  for (auto const& each : paragraphs_of(wanted.body, about)) {
    used.append(each.text).append(each.target);
  }
  if (about.facts.contains(kAttachmentFact)) {
    used += fmt::format("{{{}}}{{{}}}", kAttachmentNameFact, kAttachmentTypeFact);
  }
  return missing_in(used, about);
}

letter_text text_of(letter const& about, std::string_view sender) {
  auto const wanted = template_of(about.kind, about.in);
  auto const with = pen{about, sender};
  auto out =
      letter_text{.subject = with.fill(wanted.subject, markup::none), .plain = {}, .html = {}};
  auto body = std::string{};
  auto paragraphs = paragraphs_of(wanted.body, about);
  if (about.facts.contains(kTestFact)) {
    paragraphs.insert(paragraphs.begin(),
                      {.is = paragraph::form::code, .text = test_note(about.in)});
  }
  if (about.facts.contains(kOrderLinkFact)) {
    paragraphs.push_back(order_link(about.in));
    paragraphs.push_back({.is = paragraph::form::words, .text = order_link_note(about.in)});
  }
  if (about.facts.contains(kReferenceFact)) {
    paragraphs.push_back({.is = paragraph::form::words, .text = reference_note(about.in)});
    if (about.facts.contains("order")) {
      paragraphs.push_back({.is = paragraph::form::words, .text = order_number_note(about.in)});
    }
  }
  for (auto const& p : paragraphs) {
    out.plain += plain(p, with) + "\n\n";
    body += html(p, with);
  }
  out.plain += fmt::format("-- \n{}\n{}\n", written(sender, markup::none), letter_end(about.in));
  out.html =
      fmt::format(fmt::runtime(kPage), fmt::arg("lang", about.in == language::zh ? "zh-CN" : "en"),
                  fmt::arg("subject", written(out.subject, markup::html)),
                  fmt::arg("sender", written(sender, markup::html)), fmt::arg("body", body),
                  fmt::arg("end", letter_end(about.in)));
  if (auto const file = about.facts.find(kAttachmentFact); file != about.facts.end()) {
    out.attachment = {.name = about.facts.at(kAttachmentNameFact),
                      .type = about.facts.at(kAttachmentTypeFact),
                      .bytes = file->second};
  }
  return out;
}

}  // namespace chepiao::outbound
