#include "notify/outbox/letter_book.h"

#include <chrono>
#include <limits>
#include <tuple>
#include <utility>

#include "notify/outbox/letter_bytes.h"
#include "notify/outbox/letter_schedule.h"
#include "notify/outbox/letter_text.h"
#include "notify/outbox/mail_message.h"
#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"
#include "platform/db/transaction.h"

namespace chepiao::outbound {
namespace {

constexpr auto kSentKept = std::chrono::days{3};
constexpr auto kFailedKept = std::chrono::days{14};

}  // namespace

letter_trace trace_of(letter_row const& row, letter_seal const& seal) {
  try {
    return trace_in(seal.open(row.trace, row.id));
  } catch (corrupt_bytes const& e) {
    return {.to = {}, .said = e.what()};
  }
}

letter_book::letter_book(std::filesystem::path const& file, letter_seal const& seal, clock& time)
    : rows_{open_letter_writer(file)},
      seal_{seal},
      time_{time},
      last_id_{rows_.last_id()},
      waiting_{rows_.count(letter_state::waiting)} {}

void letter_book::write(std::function<void()> const& work) {
  auto const before = std::pair{last_id_, waiting_};
  try {
    auto changes = transaction{rows_.connection()};
    work();
    changes.commit();
  } catch (...) {
    std::tie(last_id_, waiting_) = before;
    throw;
  }
}

void letter_book::put(letter_row const& row, std::optional<letter_state> before) {
  rows_.put(row);
  waiting_ += row.state == letter_state::waiting ? 1U : 0U;
  waiting_ -= before == letter_state::waiting ? 1U : 0U;
}

void letter_book::leave_trace(letter_row& row, std::string const& said) {
  auto left = trace_of(row, seal_);
  left.said = said;
  row.trace = seal_.seal(bytes_of(left), row.id);
}

void letter_book::add(letter const& about) {
  auto const now = time_.now();
  auto const id = ++last_id_;
  auto const to = mail_address_in(about.to).value();
  put({.id = id,
       .kind = about.kind,
       .state = letter_state::waiting,
       .rank = static_cast<std::uint8_t>(is_urgent(about.kind) ? 0 : 1),
       .posted_at = now,
       .next_at = now,
       .give_up_at = worth_until(about, now),
       .content = seal_.seal(bytes_of(about), id),
       .trace = seal_.seal(bytes_of(letter_trace{.to = masked(to), .said = {}}), id)},
      std::nullopt);
}

std::optional<letter_state> letter_book::note(std::uint64_t id, receipt const& what) {
  auto row = rows_.find(id);
  if (!row || row->state != letter_state::waiting) {
    return std::nullopt;
  }
  auto const now = time_.now();
  ++row->attempts;
  leave_trace(*row, what.said);
  auto const next = now + pause_after(row->attempts);
  row->next_at = now;
  if (what.is == receipt::outcome::taken) {
    row->state = letter_state::sent;
    row->content.clear();
  } else if (what.is == receipt::outcome::refused || next >= row->give_up_at) {
    row->state = letter_state::failed;
    if (is_urgent(row->kind)) {  // its code is worth nothing later
      row->content.clear();
    }
  } else {
    row->next_at = next;
  }
  put(*row, letter_state::waiting);
  return row->state;
}

result<void> letter_book::retry(std::uint64_t id) {
  auto row = rows_.find(id);
  if (!row || row->content.empty()) {
    return refuse(refusal_code::unknown_message);
  }
  auto const before = std::exchange(row->state, letter_state::waiting);
  row->next_at = time_.now();
  if (before == letter_state::failed) {
    row->attempts = 0;
    row->give_up_at = worth_until(letter{}, row->next_at);
  }
  put(*row, before);
  return {};
}

result<void> letter_book::drop(std::uint64_t id) {
  auto const row = rows_.find(id);
  if (!row) {
    return refuse(refusal_code::unknown_message);
  }
  rows_.remove(id);
  waiting_ -= row->state == letter_state::waiting ? 1U : 0U;
  return {};
}

bool letter_book::is_to(letter_row const& row, std::string const& address) const {
  try {
    return !row.content.empty() &&
           mail_address_in(letter_in(seal_.open(row.content, row.id)).to).value().address ==
               address;
  } catch (corrupt_bytes const&) {  // nobody can read it, nor send it
    return false;
  }
}

void letter_book::forget(std::string const& address) {
  constexpr auto kAtOnce = std::size_t{256};
  constexpr auto kNewest = std::uint64_t{std::numeric_limits<std::int64_t>::max()};
  for (auto const state : {letter_state::waiting, letter_state::failed}) {
    auto page = rows_.page(state, kNewest, kAtOnce);
    for (; !page.empty(); page = rows_.page(state, page.back().id, kAtOnce)) {
      for (auto const& row : page) {
        if (is_to(row, address)) {
          static_cast<void>(drop(row.id));
        }
      }
    }
  }
}

void letter_book::tidy() {
  auto const now = time_.now();
  rows_.remove_ended(letter_state::sent, now - kSentKept);
  rows_.remove_ended(letter_state::failed, now - kFailedKept);
}

std::optional<mail> letter_book::mail_of(std::uint64_t id, mail_address const& from) {
  auto const row = rows_.find(id);
  if (!row || row->state != letter_state::waiting) {
    return std::nullopt;
  }
  auto about = letter_in(seal_.open(row->content, id));
  auto const to = mail_address_in(about.to).value();
  // Of what is sealed, which nobody can guess and which stays the same when it is sent again.
  auto const name = to_hex(sha256_of(row->content)).substr(0, 32);
  auto const head =
      mail_head{.from = from, .to = to, .at = row->posted_at, .id = name, .in = about.in};
  auto const sender = from.name.empty() ? from.address : from.name;
  auto text = mail_message(head, text_of(about, sender));
  return mail{.from = from.address,
              .to = to.address,
              .message = std::move(text),
              .id = name,
              .about = std::move(about)};
}

}  // namespace chepiao::outbound
