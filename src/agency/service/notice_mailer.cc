#include "agency/service/notice_mailer.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "agency/service/cloud.h"
#include "agency/service/notice_text.h"
#include "agency/service/numbers.h"
#include "agency/tasks/disruption_store.h"
#include "agency/tasks/notice_preferences.h"
#include "identity/accounts/customer_directory.h"
#include "identity/accounts/reach.h"
#include "notify/outbox/letter.h"
#include "platform/base/await_result.h"
#include "platform/base/failure.h"

namespace chepiao::agency {
namespace {

constexpr auto kEmailsPerRun = std::size_t{100};
constexpr auto kEmailInterval = std::chrono::minutes{5};  // for one user and kind
constexpr auto kEmailStaleAfter = std::chrono::days{1};
constexpr auto kOtherDisruptionsMax = std::uint64_t{100};

std::string page_of_email(bureau::pending_email const& due, notice_text const& words) {
  if (due.newest.kind == bureau::notice_kind::disruption) {
    return due.notices == 1 ? "disruptions?reference=" + words.reference : "disruptions";
  }
  auto const is_of_one_task = due.notices == 1 && due.newest.task != task_id{};
  return is_of_one_task ? "tasks/" + api::cloud::text_of(due.newest.task) : "notifications";
}

// The disruptions before the newest that the email also stands for, a line for each.
std::string other_disruptions(api::agency_cloud& all,
                              bureau::pending_email const& due,
                              bool is_chinese,
                              std::size_t room) {
  auto const newest = api::cloud::number_in(due.newest.subject);
  if (due.newest.kind != bureau::notice_kind::disruption || due.notices < 2 || !newest) return {};
  auto const others = all.tasks.disruptions().list(
      due.user, "", {.before = *newest, .limit = std::min(due.notices - 1, kOtherDisruptionsMax)});
  return earlier_disruptions_text(others.rows, due.notices - 1, is_chinese, room);
}

// Nothing if there is nobody to write to, or nothing to say any more.
std::optional<outbound::letter> email_for(api::agency_cloud& all,
                                          bureau::pending_email const& due,
                                          instant now) {
  auto const user =
      reach_of(all.with.people, all.with.mail, due.user, outbound::message_subject::work);
  if (!user.gets_messages() || now - due.newest.at > kEmailStaleAfter ||
      all.with.people.customers().is_disabled(due.user)) {
    return std::nullopt;
  }
  auto const words = describe_notice(all, due.newest);
  if (!words) {
    return std::nullopt;
  }
  auto const is_chinese = user.speaks == outbound::language::zh;
  auto const page = page_of_email(due, *words);
  auto const& title = is_chinese ? words->title_zh : words->title_en;
  auto details = is_chinese ? words->text_zh : words->text_en;
  if (details.size() > outbound::kLetterFactBytesMax) details = title;  // the link has the rest
  details +=
      other_disruptions(all, due, is_chinese, outbound::kLetterFactBytesMax - details.size());
  auto out = outbound::letter{.to = user.address,
                              .in = is_chinese ? language::zh : language::en,
                              .kind = outbound::letter_kind::agency_notice,
                              .facts = {{"title", title},
                                        {"details", details},
                                        {"link", all.with.site.get() + "/agency/" + page}}};
  if (due.notices > 1) {
    out.facts.emplace("more", std::to_string(due.notices - 1));
  }
  return out;
}

// False: the outbox cannot take it now. An email that it finds invalid will never work.
bool hand_to_outbox(outbound::letter_box& outbox, outbound::letter email) {
  auto const posted =
      await_result<void>([&](auto done) { outbox.post(std::move(email), std::move(done)); });
  if (posted || posted.error().code != refusal_code::invalid_field) return posted.has_value();
  report_failure("emailing agency notices",
                 std::invalid_argument{"the email has an invalid " + posted.error().field});
  return true;
}

// Whether more may be due.
bool send_email_batch(api::agency_cloud& all) {
  auto const now = all.with.time.now();
  auto& queue = all.tasks.preferences();
  auto sent = std::vector<bureau::pending_email>{};
  for (auto& due : queue.due_emails(now, kEmailsPerRun)) {
    auto email = email_for(all, due, now);
    if (email && !hand_to_outbox(*all.with.mail, *std::move(email))) {
      break;
    }
    sent.push_back(std::move(due));
  }
  if (sent.empty()) {
    return false;
  }
  auto const was_full = sent.size() == kEmailsPerRun;
  auto const marked = await_result<void>(
      [&](auto done) { queue.mark_sent(std::move(sent), now + kEmailInterval, std::move(done)); });
  return was_full && marked;
}

}  // namespace

std::string earlier_disruptions_text(std::span<bureau::disruption_row const> rows,
                                     std::uint64_t count,
                                     bool is_chinese,
                                     std::size_t bytes_max) {
  auto const text_of = [&](std::size_t shown, bool with_texts) {
    auto out = std::string{is_chinese ? "\n\n此前的变动：" : "\n\nBefore this:"};
    for (auto const& each : rows.first(shown)) {
      auto text = is_chinese ? "。" + each.text_zh : ". " + each.text_en;
      std::ranges::replace(text, '\n', ' ');
      out += "\n" + (is_chinese ? each.title_zh : each.title_en) + (with_texts ? text : "");
    }
    if (shown < count) {
      out += is_chinese ? fmt::format("\n另有 {} 条未列出，请点击下方链接查看。", count - shown)
                        : fmt::format("\n{} more are only under the link below.", count - shown);
    }
    return out;
  };
  if (auto full = text_of(rows.size(), true); full.size() <= bytes_max) return full;
  for (auto shown = rows.size() + 1; shown-- > 0;) {
    if (auto titles = text_of(shown, false); titles.size() <= bytes_max) return titles;
  }
  return {};
}

milliseconds send_notice_emails(api::agency_cloud& all) {
  try {
    // With a full disk nothing could be marked as sent, and the same emails would go out again.
    if (all.with.mail->sends_email() && !all.tasks.figures().storage_full &&
        send_email_batch(all)) {
      return milliseconds{0};
    }
  } catch (std::exception const& e) {  // the emails stay queued
    report_failure("emailing agency notices", e);
  }
  return seconds{1};
}

}  // namespace chepiao::agency
