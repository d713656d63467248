#include "test/agency/tasks/house.h"

#include <utility>

#include <gtest/gtest.h>

#include "agency/tasks/papers.h"
#include "catalog/timetable/zone_time.h"
#include "platform/db/open_database.h"

namespace chepiao::bureau::test {

void world::send(outbound::call, on_answer tell) {
  auto const said = [&] {
    auto const lock = std::lock_guard{mutex_};
    return answer_;
  }();
  tell(said);
}

result<outbound::call> world::sign(callback_note const& note, instant) {
  auto const lock = std::lock_guard{mutex_};
  if (refuses_to_sign_) {
    return refuse(refusal_code::not_found);
  }
  notes_.push_back(note);
  return outbound::call{.method = "POST", .url = note.url, .body = note.result};
}

result<publication> world::draw_up(schedule const& s, instant) {
  auto const lock = std::lock_guard{mutex_};
  if (refuses_) {
    return refuse(refusal_code::not_allowed);
  }
  auto out = publication{};
  out.wish.target.offices = {*agency::office_no::parse("BJP001")};
  out.parameters = s.order;
  return out;
}

std::vector<callback_note> world::notes() const {
  auto const lock = std::lock_guard{mutex_};
  return notes_;
}

void world::answer_with(answer a) {
  auto const lock = std::lock_guard{mutex_};
  answer_ = std::move(a);
}

void world::refuse_schedules(bool does) {
  auto const lock = std::lock_guard{mutex_};
  refuses_ = does;
}

void world::refuse_to_sign(bool does) {
  auto const lock = std::lock_guard{mutex_};
  refuses_to_sign_ = does;
}

std::optional<seconds> machine_zones::offset(std::string_view name, instant at) const {
  auto const* zone = find_zone(std::string{name});
  return zone == nullptr ? std::nullopt : std::optional{utc_offset_at(*zone, at)};
}

house::house(bureau_options o) : options{std::move(o)} {
  open();
}

house::house(std::shared_ptr<journal::memory_disk> left,
             std::filesystem::path const& copy_of,
             instant now)
    : time{now}, disk{std::move(left)} {
  folder.copy_from(copy_of);
  open();
}

house::~house() {
  close();
  EXPECT_EQ(failures.size(), failures_expected) << (failures.empty() ? "" : failures.front());
}

task_bureau& house::open() {
  options.books_lag = books_lag;
  log = std::make_unique<watched_log>(disk);
  bureau_ = std::make_unique<task_bureau>(task_bureau::parts{.log = *log,
                                                             .folder = folder.path(),
                                                             .time = time,
                                                             .files = files_,
                                                             .seal = seal_,
                                                             .secret = {std::byte{7}},
                                                             .caller = outside,
                                                             .signer = outside,
                                                             .clerk = outside,
                                                             .zones = zones_,
                                                             .listener = &news,
                                                             .staff = &outside},
                                          options);
  bureau_->on_fatal([this](std::string const& why) { failures.push_back(why); });
  bureau_->start();
  return *bureau_;
}

void house::close() {
  if (bureau_) {
    bureau_->stop();
    bureau_.reset();
  }
}

void house::wait(milliseconds passed) {
  time.advance(passed);
  settle();
}

// What follows from what follows takes some turns.
void house::settle() {
  for (auto i = 0; i < 8; ++i) {
    bureau_->clock_moved();
    std::ignore = told_by<void>(
        [&](auto tell) { bureau_->tasks().cancel(agency::task_id{999'999'999}, std::move(tell)); });
  }
}

void house::add_terminal(std::uint32_t id, agency::terminal_terms terms) {
  terms.office = *agency::office_no::parse("BJP001");
  ASSERT_TRUE(told_by<void>([&](auto tell) {
    bureau_->terminals().put({.terminal = agency::terminal_id{id}, .terms = terms},
                             std::move(tell));
  }));
}

void house::recharge(account_id user, std::int64_t amount, std::string const& request) {
  ASSERT_TRUE(told_by<void>([&](auto tell) {
    bureau_->money().change({.user = user,
                             .why = agency::change_funds::reason::recharge,
                             .amount = agency::fine_units{amount},
                             .staff = kStaff},
                            fmt::format("{} of {}", request, std::to_underlying(user)),
                            "cash at the counter", std::move(tell));
  }));
}

publication house::wish(account_id user, std::string request, agency::task_type type) {
  auto out = publication{.source = task_source::api, .request_id = std::move(request)};
  out.wish.user = user;
  out.wish.type = type;
  out.wish.target.offices = {*agency::office_no::parse("BJP001")};
  out.wish.fee = agency::fine_units{100};
  out.wish.deadline = time.now() + std::chrono::hours{1};
  out.parameters = R"({"from":"BJP","to":"SHH"})";
  return out;
}

result<agency::accepted_task> house::try_to_publish(publication p) {
  return told_by<agency::accepted_task>(
      [&](auto tell) { bureau_->tasks().publish(std::move(p), std::move(tell)); });
}

agency::task_id house::publish(publication p) {
  auto const accepted = try_to_publish(std::move(p));
  EXPECT_TRUE(accepted) << (accepted ? "" : row_of(accepted.error().code).wire_code);
  return accepted ? accepted->task : agency::task_id{};
}

result<poll_answer> house::take(std::uint32_t terminal, milliseconds wait) {
  auto out = told_by<poll_answer>([&](auto tell) {
    bureau_->terminals().take({.terminal = agency::terminal_id{terminal}, .wait = wait},
                              std::move(tell));
  });
  wait_for_books();
  return out;
}

void house::wait_for_books() {
  std::ignore = bureau_->tasks().find(agency::task_id{});
}

handed_task house::take_one(std::uint32_t terminal) {
  auto const answer = take(terminal);
  EXPECT_TRUE(answer && answer->tasks.size() == 1);
  return answer && !answer->tasks.empty() ? answer->tasks.front() : handed_task{};
}

result<agency::report_standing> house::report(std::uint32_t terminal,
                                              agency::leased_task const& leased,
                                              agency::report_task::outcome says,
                                              std::string text) {
  return told_by<agency::report_standing>([&](auto tell) {
    auto said = task_report{.what = {.terminal = agency::terminal_id{terminal},
                                     .task = leased.task,
                                     .lease = leased.lease,
                                     .says = says},
                            .result = std::move(text)};
    bureau_->terminals().report(std::move(said), std::move(tell));
  });
}

std::string house::stored_result(agency::task_id task, agency::lease_id lease) {
  wait_for_books();
  auto db = open_reader(folder.path() / "bureau.db");
  return papers{db, seal_}.read({task, paper_kind::result, lease}, 0, kInlineMax);
}

agency::task_state house::state_of(agency::task_id task) {
  auto const found = bureau_->tasks().find(task);
  EXPECT_TRUE(found);
  return found ? found->state : agency::task_state::pending;
}

}  // namespace chepiao::bureau::test
