#include "notify/outbox/sms.h"

#include <algorithm>
#include <utility>

#include "notify/outbox/letter_text.h"
#include "platform/i18n/translator.h"
#include "platform/text/ascii.h"

namespace chepiao::outbound {
namespace {

constexpr auto kPhoneDigitsMin = std::ptrdiff_t{7};
constexpr auto kPhoneDigitsMax = std::ptrdiff_t{15};
constexpr auto kPhoneDigitsShown = std::ptrdiff_t{4};

std::string booking_link_in(email_content const& content) {
  auto const button = std::ranges::find(content.blocks, block_style::button, &email_block::style);
  return button == content.blocks.end() ? "" : button->detail;
}

sms watch_sms(letter const& about, std::string_view sender) {
  auto const say = translator{about.in};
  auto const news = about.kind == letter_kind::seats_seen      ? say("push.title.seats_seen")
                    : about.kind == letter_kind::watch_stopped ? say("push.title.over")
                                                               : say("push.title.trouble");
  return {.to = about.to,
          .kind = sms_kind::watch,
          .parameters = {{"news", news}, {"journey", about.facts.at(kJourneyFact)}},
          .text = say("sms.booking", {{"sender", std::string{sender}},
                                      {"news", text_of(about, sender).subject},
                                      {"link", about.facts.at("link")}})};
}

}  // namespace

bool is_phone_number(std::string_view address) {
  auto const digits = std::ssize(address) - 1;
  return address.starts_with('+') && digits >= kPhoneDigitsMin && digits <= kPhoneDigitsMax &&
         std::ranges::all_of(address.substr(1), is_digit);
}

std::string masked_phone(std::string_view number) {
  auto out = std::string{number};
  std::fill(out.begin() + 3, out.end() - kPhoneDigitsShown, '*');
  return out;
}

std::string with_phones_masked(std::string text) {
  for (auto at = text.begin(); at != text.end();) {
    auto const first = std::find_if(at, text.end(), is_digit);
    at = std::find_if_not(first, text.end(), is_digit);
    if (at - first >= kPhoneDigitsMin) std::fill(first, at - kPhoneDigitsShown, '*');
  }
  return text;
}

sms sms_of(letter const& about, std::string_view sender) {
  if (subject_of(about.kind) == message_subject::watch_search) return watch_sms(about, sender);
  auto const say = translator{about.in};
  if (about.kind == letter_kind::sms_code) {
    return {.to = about.to,
            .kind = sms_kind::code,
            .parameters = {{"code", about.facts.at("code")}},
            .text = text_of(about, sender).subject};
  }
  auto const content = about.content.value_or(email_content{});
  auto const marked = [&](std::string const& news) {
    return about.facts.contains(kTestFact) ? say("sms.test", {{"news", news}}) : news;
  };
  auto const headline = about.facts.find(kHeadlineFact);
  auto out = sms{.to = about.to,
                 .kind = sms_kind::booking,
                 .parameters = {{"news", marked(headline == about.facts.end() ? content.subject
                                                                              : headline->second)},
                                {"reference", about.facts.at(kReferenceFact)}},
                 .text = say("sms.booking", {{"sender", std::string{sender}},
                                             {"news", marked(content.subject)},
                                             {"link", booking_link_in(content)}})};
  if (auto const journey = about.facts.find(kJourneyFact); journey != about.facts.end()) {
    out.kind = sms_kind::journey;
    out.parameters["journey"] = journey->second;
  }
  return out;
}

}  // namespace chepiao::outbound
