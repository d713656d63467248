#include "notify/outbox/letter_text.h"

#include <algorithm>
#include <sstream>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "notify/outbox/email_layout.h"
#include "notify/outbox/letter_templates.h"
#include "platform/i18n/local_format.h"
#include "platform/i18n/translator.h"

namespace chepiao::outbound {
namespace {

constexpr auto kSender = std::string_view{"sender"};
// The only fact that keeps its lines, each as a paragraph.
constexpr auto kDetails = std::string_view{"{details}"};

void add_lines(email_content& to, std::string const& text) {
  auto lines = std::istringstream{text};
  for (auto line = std::string{}; std::getline(lines, line);) {
    if (!line.empty()) to.blocks.push_back({.text = line});
  }
}

std::string fact_name(std::string_view placeholder) {
  return std::string{placeholder.substr(placeholder.starts_with('#') ? 1 : 0)};
}

// With its placeholders still in it.
std::string template_words(std::string_view text, language in) {
  return text.starts_with('@') ? translator{in}(text.substr(1)) : std::string{text};
}

std::string filled_template(std::string_view text, letter const& about, std::string_view sender) {
  auto const words = template_words(text, about.in);
  auto values = text_map{};
  for (auto const& name : placeholders_in(words)) {
    auto const is_reference = name.starts_with('#') && about.facts.contains(kReferenceFact);
    values[name] = name == kSender
                       ? std::string{sender}
                       : about.facts.at(is_reference ? kReferenceFact : fact_name(name));
  }
  return fill_placeholders(words, values);
}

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
  for (auto const& name : placeholders_in(template_words(text, about.in))) {
    if (name != kSender && !about.facts.contains(fact_name(name))) {
      return fact_name(name);
    }
  }
  return std::nullopt;
}

// The paragraphs of the template that this letter has.
std::vector<paragraph> paragraphs_of(std::string_view body, letter const& about) {
  auto out = std::vector<paragraph>{};
  while (!body.empty()) {
    auto const end = body.find("\n\n");
    auto const text = body.substr(0, end);
    if (!text.starts_with('?')) {
      out.push_back(paragraph_in(text));
    } else if (!missing_in(text.substr(1), about)) {
      out.push_back(paragraph_in(text.substr(1)));
    }
    body.remove_prefix(end == std::string_view::npos ? body.size() : end + 2);
  }
  return out;
}

// What follows the text of an email about an order.
std::vector<paragraph> closing_of(letter const& about) {
  auto out = std::vector<paragraph>{};
  if (about.facts.contains(kOrderLinkFact)) {
    if (!about.content) {
      out.push_back(
          {.is = block_style::button, .text = "@email.booking.view", .target = "{order_link}"});
    }
    out.push_back({.is = block_style::note, .text = "@email.booking.link_note"});
  }
  if (about.facts.contains(kReferenceFact)) {
    out.push_back({.is = block_style::note, .text = "@email.booking.reference"});
    if (about.facts.contains("order")) {
      out.push_back({.is = block_style::note, .text = "@email.booking.order"});
    }
  }
  return out;
}

email_block attachment_note(std::vector<mail_attachment> const& files, language in) {
  auto names = std::vector<std::string>(files.size());
  std::ranges::transform(files, names.begin(), &mail_attachment::name);
  return {.style = block_style::note,
          .text = translator{in}("email.attached", {{"files", local_list(names, in)}})};
}

}  // namespace

std::optional<std::string> missing_fact(letter const& about) {
  auto const wanted = about.content ? letter_template{} : template_of(about.kind, about.in);
  auto used = std::vector{std::string{wanted.subject}};
  for (auto const& each : paragraphs_of(wanted.body, about)) {
    used.emplace_back(each.text);
    used.emplace_back(each.target);
  }
  if (about.facts.contains(kAttachmentFact)) {
    used.push_back(fmt::format("{{{}}}{{{}}}", kAttachmentNameFact, kAttachmentTypeFact));
  }
  if (about.facts.contains(kXmlAttachmentFact)) {
    used.push_back(fmt::format("{{{}}}", kXmlAttachmentNameFact));
  }
  for (auto const& each : used) {
    if (auto missing = missing_in(each, about)) {
      return missing;
    }
  }
  return std::nullopt;
}

letter_text text_of(letter const& about,
                    std::string_view sender,
                    email_brand const& brand,
                    std::vector<mail_attachment> rendered) {
  auto const fill = [&](std::string_view text) { return filled_template(text, about, sender); };
  auto content = about.content.value_or(email_content{});
  auto const append = [&](std::vector<paragraph> const& paragraphs) {
    for (auto const& p : paragraphs) {
      if (p.text == kDetails) {
        add_lines(content, fill(p.text));
      } else {
        content.blocks.push_back({p.is, fill(p.text), fill(p.target)});
      }
    }
  };
  if (!about.content) {
    auto const wanted = template_of(about.kind, about.in);
    content.subject = fill(wanted.subject);
    append(paragraphs_of(wanted.body, about));
  }
  if (about.facts.contains(kTestFact)) {
    content.blocks.insert(
        content.blocks.begin(),
        email_block{block_style::highlight, translator{about.in}("email.booking.test")});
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
  if (auto const file = about.facts.find(kXmlAttachmentFact); file != about.facts.end()) {
    out.attachments.push_back({.name = about.facts.at(kXmlAttachmentNameFact),
                               .type = "application/xml",
                               .bytes = file->second});
  }
  return out;
}

}  // namespace chepiao::outbound
