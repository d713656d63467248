#pragma once

#include <chrono>
#include <deque>
#include <functional>
#include <future>
#include <memory>
#include <mutex>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "agency/tasks/bureau.h"
#include "platform/base/io.h"
#include "platform/crypto/cipher.h"
#include "platform/http_client/caller.h"
#include "platform/journal/memory_log.h"
#include "test/agency/tasks/agency_folder.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"
#include "test/support/temporary_folder.h"

namespace chepiao::bureau::test {

using chepiao::test::manual_clock;
using chepiao::test::seeded_rng;
using chepiao::test::temporary_folder;

constexpr auto kAlice = account_id{0xA11CE};
constexpr auto kBob = account_id{0xB0B};
constexpr auto kStaff = account_id{0x57AFF};

// A journal in memory with something to do around each flush; what that throws is the disk's fault.
class watched_log final : public journal::log {
 public:
  explicit watched_log(std::shared_ptr<journal::memory_disk> disk) : inner_{std::move(disk)} {}

  journal::position end() const override { return inner_.end(); }
  journal::position begin_epoch(instant at, std::string const& writer) override {
    return inner_.begin_epoch(at, writer);
  }
  journal::position append(instant at,
                           std::uint32_t records,
                           std::span<std::byte const> payload) override {
    before();
    auto const out = inner_.append(at, records, payload);
    after();
    return out;
  }
  void read_after(std::uint64_t seq,
                  std::function<void(journal::row const&)> const& visit) override {
    inner_.read_after(seq, visit);
  }
  std::optional<journal::position> find(std::uint64_t seq) override { return inner_.find(seq); }

  std::function<void()> before = [] {};
  std::function<void()> after = [] {};

 private:
  journal::memory_log inner_;
};

// The world outside: writes down who was called, and answers as it is told to.
class world final : public outbound::caller,
                    public callback_signer,
                    public schedule_clerk,
                    public caretakers {
 public:
  using answer = std::expected<outbound::answer, outbound::no_answer>;

  void send(outbound::call, on_answer) override;
  result<outbound::call> sign(callback_note const&, instant now) override;
  result<publication> draw_up(schedule const&, instant due) override;
  std::vector<account_id> of(agency::office_no, agency::terminal_id, account_id) const override {
    return {kStaff};
  }
  std::set<account_id> in_charge_of(alert const&) const override { return {}; }
  bool may_watch(account_id, agency::terminal_id) const override { return true; }

  std::vector<callback_note> notes() const;
  std::size_t calls() const { return notes().size(); }
  void answer_with(answer);
  void refuse_schedules(bool);
  void refuse_to_sign(bool);

 private:
  mutable std::mutex mutex_;
  std::vector<callback_note> notes_;
  answer answer_ = outbound::answer{.status = 200};
  bool refuses_ = false;
  bool refuses_to_sign_ = false;
};

class machine_zones final : public time_zones {
 public:
  std::optional<seconds> offset(std::string_view zone, instant) const override;
};

class listener final : public news_listener {
 public:
  void on_news(std::span<news const> all) override {
    auto const lock = std::lock_guard{mutex};
    heard.insert(heard.end(), all.begin(), all.end());
    then();
  }
  std::mutex mutex;
  std::vector<news> heard;
  std::function<void()> then = [] {};
};

// What a promise brings, but never waits for ever.
template <typename What>
What in_time(std::future<What> coming) {
  if (coming.wait_for(std::chrono::seconds{60}) != std::future_status::ready) {
    throw std::runtime_error{"nobody answered"};
  }
  return coming.get();
}

// `ask` is given a place for the answer.
template <typename What, typename Ask>
std::future<result<What>> asked(Ask ask) {
  auto promise = std::promise<result<What>>{};
  auto coming = promise.get_future();
  ask([promise = std::move(promise)](result<What> what) mutable {
    promise.set_value(std::move(what));
  });
  return coming;
}
template <typename What, typename Ask>
result<What> told_by(Ask ask) {
  return in_time(asked<What>(std::move(ask)));
}

// An agency's bureau on a disk of its own. Its terminals are of office BJP001.
class house {
 public:
  explicit house(bureau_options = {});
  // On what another one left behind.
  house(std::shared_ptr<journal::memory_disk>, std::filesystem::path const& copy_of, instant now);
  ~house();

  task_bureau& open();  // again, after close()
  void close();
  task_bureau& operator*() { return *bureau_; }
  task_bureau* operator->() { return bureau_.get(); }

  // Time passes, and all that follows from it is done.
  void wait(milliseconds);
  void settle();
  void wait_for_books();

  void add_terminal(std::uint32_t id, agency::terminal_terms = {});
  void recharge(account_id, std::int64_t amount, std::string const& request = "first");
  publication wish(account_id,
                   std::string request,
                   agency::task_type = agency::task_type::query_av);
  result<agency::accepted_task> try_to_publish(publication);
  agency::task_id publish(publication);
  result<poll_answer> take(std::uint32_t terminal, milliseconds wait = {});
  // The one task that waits for the terminal.
  handed_task take_one(std::uint32_t terminal);
  result<agency::report_standing> report(std::uint32_t terminal,
                                         agency::leased_task const&,
                                         agency::report_task::outcome,
                                         std::string result = "{}");
  agency::task_state state_of(agency::task_id);
  // What is stored of a terminal's report under this lease, also of a late one.
  std::string stored_result(agency::task_id, agency::lease_id);

  bureau_options options;
  milliseconds books_lag = std::chrono::hours{1};  // always as in a rush, however slow the machine
  manual_clock time;
  std::shared_ptr<journal::memory_disk> disk = std::make_shared<journal::memory_disk>();
  agency_folder folder;
  std::unique_ptr<watched_log> log;
  world outside;
  listener news;
  std::vector<std::string> failures;  // why the bureau gave up
  std::size_t failures_expected = 0;

 private:
  system_io files_;
  seeded_rng random_{1};
  cipher seal_{secret_key{std::byte{42}}, random_};
  machine_zones zones_;
  std::unique_ptr<task_bureau> bureau_;
};

}  // namespace chepiao::bureau::test
