#include "server/wiring/sale.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdlib>
#include <future>
#include <utility>

#include <spdlog/spdlog.h>
#include <sqlite3.h>

#include "identity/accounts/account_desk.h"
#include "platform/db/open_database.h"
#include "retail/order_notices/watch_letter.h"
#include "retail/payment/bill_check.h"
#include "retail/waiting_room/sale_gate.h"
#include "retail/watch/watch_order.h"
#include "server/wiring/daily_jobs.h"
#include "server/wiring/demo_accounts.h"
#include "server/wiring/sale_settings.h"

namespace chepiao::app {
namespace {

api::public_facts facts_of(catalogue const& c, serve_arguments const& arguments) {
  auto facts = api::public_facts{.operator_name = c.schedule->name,
                                 .version = CHEPIAO_VERSION,
                                 .sample_data = arguments.run == serve_arguments::mode::demo,
                                 .demo = arguments.run == serve_arguments::mode::demo,
                                 .demo_accounts = {}};
  if (facts.demo) {
    facts.demo_accounts = demo_accounts::list();
  }
  return facts;
}

void warn_of_jump(milliseconds ahead) {
  spdlog::error(
      "the machine's clock was set: it is now {} ms {} the time that passed. Sales go on by the "
      "time that passed; set the clock right, or restart to go by it",
      std::abs(ahead.count()), ahead.count() < 0 ? "behind" : "ahead of");
}

// As far as a watch job wants to know it.
order_view waiting_order_of(stored_order const& kept) {
  auto out = order_view{};
  out.order = kept.order;
  out.status = kept.status;
  out.expires_at = kept.expires_at;
  if (kept.waits_for) {
    out.waits_for = waiting_view{.passengers = {}, .wishes = kept.waits_for->wishes};
  }
  return out;
}

}  // namespace

sale::sale(std::filesystem::path const& data_folder, catalogue c, serve_arguments const& arguments)
    : folder_{data_folder}, catalogue_{std::move(c)}, time_{wall_, passing_, warn_of_jump} {
  auto changes = changes_of(*catalogue_.schedule, arguments);
  files_.create_folders(folder_ / "snapshots");
  log_ = std::make_unique<journal::sqlite_log>(folder_);
  quotas_ = load_quotas(folder_, *catalogue_.schedule);
  people_ = std::make_unique<identity>(folder_, files_, time_, chance_, identity_options{});
  book_ = std::make_unique<logbook>(folder_, people_->logbook_key());
  open_post_office(arguments);
  auto options = pipeline_options{};
  options.limits = limits_of(arguments);
  options.limits.sale_times = sale_times_of(*catalogue_.schedule, arguments);
  options.queue_max = static_cast<std::size_t>(arguments.queue_max);
  sale_limits_ = options.limits;
  sales_ = std::make_unique<pipeline>(
      pipeline::parts{.schedule = catalogue_.schedule,
                      .prices = catalogue_.prices,
                      .rules = catalogue_.rules,
                      .log = *log_,
                      .time = time_,
                      .files = files_,
                      .snapshot_folder = (folder_ / "snapshots").string(),
                      .quotas = quotas_},
      options);
  open_store();
  projected_ = std::make_unique<projector>(*orders_);
  feed_ = std::make_unique<live_feed>();
  sales_->add_listener(*projected_, orders_->applied_seq());
  sales_->add_listener(*feed_, orders_->applied_seq());
  post_guard(arguments);
  watch_records_ = std::make_unique<watch_records>(folder_);
  write_about_orders();
  watch_ = std::make_unique<watchman>(
      watchman::parts{.schedule = *catalogue_.schedule,
                      .prices = *catalogue_.prices,
                      .limits = sale_limits_,
                      .quotas = quotas_.get(),
                      .sales = *sales_,
                      .records = *watch_records_,
                      .time = time_,
                      .tell = [this](watch_find const& found) { return write_about(found); }});
  watch_->on_work([this] { watch_runner_.ring(); });
  sales_->add_listener(*watch_, log_->end().seq);
  sales_->start();
  try {
    open_to_people(arguments, std::move(changes));
  } catch (...) {  // threads call each other: they are to stop in order
    stop();
    throw;
  }
}

void sale::open_to_people(serve_arguments const& arguments, change_rules changes) {
  begin_watching();
  if (news_) {
    news_->has_started();
  }
  auto facts = facts_of(catalogue_, arguments);
  if (arguments.sign_on) {
    open_sign_on(arguments);
    facts.provider_zh = provider_->with().title_zh;
    facts.provider_en = provider_->with().title_en;
  }
  if (facts.demo) {
    demo_accounts{*people_}.create();
  } else {
    demo_accounts{*people_}.disarm();
  }
  if (arguments.payments) {
    money_ = std::make_unique<payment_office>(*arguments.payments, *sales_, files_, time_, chance_);
  }
  open_agencies();
  start_jobs(arguments);
  begin_hall();
  endpoints_ = std::unique_ptr<api::context>{
      new api::context{.schedule = *catalogue_.schedule,
                       .prices = *catalogue_.prices,
                       .limits = sale_limits_,
                       .facts = facts,
                       .sales = *sales_,
                       .feed = *feed_,
                       .projected = *projected_,
                       .orders = *orders_,
                       .people = *people_,
                       .time = time_,
                       .chance = chance_,
                       .jobs = *jobs_,
                       .book = *book_,
                       .guard = *guard_,
                       .hall = *hall_,
                       .hall_record = *hall_record_,
                       .watch = *watch_,
                       .wake_jobs = [this] { job_runner_.ring(); },
                       .changes = std::move(changes),
                       .quotas = quotas_.get(),
                       .invoicing = load_invoice_terms(folder_, facts.operator_name),
                       .counter = counter_of(facts),
                       .provider = provider_.get(),
                       .letters = post_->has_mail() ? &post_->box() : nullptr,
                       .channels = &post_->channels(),
                       .agencies = &agencies_->rooms()}};
}

void sale::open_agencies() {
  agencies_ = std::make_unique<api::agencies>(api::agency_parts{.data_folder = folder_,
                                                                .schedule = *catalogue_.schedule,
                                                                .prices = *catalogue_.prices,
                                                                .limits = sale_limits_,
                                                                .sales = *sales_,
                                                                .projected = *projected_,
                                                                .orders = *orders_,
                                                                .people = *people_,
                                                                .time = time_,
                                                                .files = files_,
                                                                .chance = chance_,
                                                                .book = *book_,
                                                                .way_out = *way_to_strangers_,
                                                                .quotas = quotas_.get()});
  agencies_->start();
  agencies_runner_.start([this] {
    agencies_->write_down();
    return milliseconds{std::chrono::minutes{1}};
  });
}

void sale::post_guard(serve_arguments const& arguments) {
  guard_ = std::make_unique<api::warden>(
      api::warden::parts{.schedule = *catalogue_.schedule,
                         .people = *people_,
                         .time = time_,
                         .chance = chance_,
                         .is_quiet = [this] { return sales_->figures().queue_depth == 0; }},
      api::warden_settings{.rules = arguments.guarded ? guard_rules{} : no_rules()});
  sales_->add_listener(*guard_, log_->end().seq);
}

// Nobody rides for play money where real money is taken, unless it is all a demonstration.
api::payment_counter sale::counter_of(api::public_facts const& facts) {
  using sandbox = api::payment_counter::sandbox;
  return money_ ? api::payment_counter{money_->providers(), money_->cashier(),
                                       facts.demo ? sandbox::open : sandbox::shut}
                : api::payment_counter{};
}

sale::~sale() {
  stop();
}

// Answers that are still on their way use the endpoints' context, and those of the people submit
// commands: whoever is asked by another stops after it.
void sale::stop() {
  if (money_) {
    money_->stop();
  }
  job_runner_.stop();
  watch_runner_.stop();
  if (guard_) {
    guard_->stop();
  }
  hall_runner_.stop();
  if (hall_) {
    hall_->stop();
  }
  agencies_runner_.stop();
  if (agencies_) {
    agencies_->stop();
  }
  if (people_) {
    people_->stop();
  }
  if (sales_) {
    sales_->stop();
  }
  if (news_) {
    news_->stop();
  }
  if (post_) {
    post_->stop();
  }
  endpoints_.reset();
  agencies_.reset();
  if (way_to_strangers_) {
    way_to_strangers_->stop();
  }
  if (projected_) {
    projected_->stop();
  }
  if (way_out_) {
    way_out_->stop();
  }
}

outbound::dialer& sale::way_out(serve_arguments const& arguments) {
  if (!way_out_) {
    way_out_ = std::make_unique<outbound::dialer>(
        outbound::dialer_options{.rules = {.anywhere = true}, .trusted = arguments.trusted},
        names_);
  }
  return *way_out_;
}

void sale::open_post_office(serve_arguments const& arguments) {
  auto const site = arguments.site.empty() ? "http://" + arguments.listen : arguments.site;
  way_to_strangers_ = std::make_unique<outbound::dialer>(
      outbound::dialer_options{.rules = {.networks = callback_networks(arguments)},
                               .trusted = arguments.trusted},
      names_);
  post_ = std::make_unique<post_office>(
      arguments.mail, post_office::parts{.folder = folder_,
                                         .operator_name = catalogue_.schedule->name,
                                         .key = people_->outbox_key(),
                                         .way = way_out(arguments),
                                         .strangers = *way_to_strangers_,
                                         .kept = people_->notifications(),
                                         .site = site,
                                         .files = files_,
                                         .time = time_,
                                         .chance = chance_});
  if (post_->has_mail()) {
    people_->accounts().send_letters_by(post_->box(), site);
  }
}

void sale::write_about_orders() {
  auto const after = post_->letters_end(log_->end().seq);
  news_ = std::make_unique<order_letters>(
      order_letters::parts{
          .schedule = *catalogue_.schedule,
          .projected = *projected_,
          .orders = *orders_,
          .data_folder = folder_,
          .jobs = *watch_records_,
          .time = time_,
          .box = post_->box(),
          .who = [this](account_id who, auto about) { return recipients_of(who, about); },
          .only_of_jobs = !post_->has_mail(),
          .on_given_up =
              [] {
                spdlog::error(
                    "letters about orders are far behind: see to the mail server, "
                    "then restart, and the rest is written");
              }},
      after);
  sales_->add_listener(*news_, after);
}

// Mail only to an address that its owner has confirmed.
std::vector<recipient> sale::recipients_of(account_id who, outbound::letter_kind about) const {
  auto out = post_->channels().recipients(who, about);
  auto const known = post_->has_mail() ? people_->accounts().profile_of(who) : std::nullopt;
  if (known && known->is_email_confirmed) {
    out.push_back({.address = known->email, .speaks = known->speaks});
  }
  return out;
}

// Whether all of it is sure to be sent.
bool sale::write_about(watch_find const& found) {
  try {
    auto is_kept = true;
    for (auto const& to : recipients_of(found.account, outbound::letter_kind::seats_seen)) {
      auto stored = std::promise<bool>{};
      post_->box().post(
          letter_about(*catalogue_.schedule, found, to), [&](result<void> const& done) {
            stored.set_value(done || done.error().code == refusal_code::invalid_field);
          });
      is_kept = stored.get_future().get() && is_kept;
    }
    return is_kept;
  } catch (std::exception const& e) {  // what is kept of an account cannot be read
    spdlog::error("no letter about a watch job yet: {}", e.what());
    return false;
  }
}

std::function<std::string()> sale::bill_checker() {
  if (!money_) {
    return {};
  }
  return [this] { return bill_check{money_->providers(), *orders_, time_}.run(); };
}

void sale::open_sign_on(serve_arguments const& arguments) {
  provider_ = std::make_unique<oidc::sign_on>(oidc::settings::load(*arguments.sign_on),
                                              way_out(arguments), time_, chance_);
}

void sale::start_jobs(serve_arguments const& arguments) {
  auto const& schedule = *catalogue_.schedule;
  jobs_ = std::make_unique<job_board>(
      daily_jobs({.schedule = schedule,
                  .prices = *catalogue_.prices,
                  .time = time_,
                  .presale_days = arguments.presale_days,
                  .backups = arguments.backups,
                  .backups_kept = arguments.backups_kept,
                  .back_up = [this](std::filesystem::path const& to) { backup_to(to); },
                  .checkpoint = [this] { return book_->checkpoint(); },
                  .tidy_agencies = [this] { return agencies_->tidy(); },
                  .check_bills = bill_checker()}),
      folder_ / "jobs", files_, time_, [&schedule](instant now, int days) {
        return schedule.day_start(schedule.today(now) + days);
      });
  job_runner_.start(
      [this] { return jobs_->run_next() ? milliseconds{0} : until(jobs_->next_due()); });
}

void sale::begin_hall() {
  hall_record_ = std::make_unique<hall_database>(folder_);
  hall_ = std::make_unique<waiting_hall>(*hall_record_, time_, chance_, people_->hall_key());
  if (!api::restore_gates(*sales_, *hall_, time_.now())) {
    spdlog::warn("the engine does not know of every sale with a waiting room");
  }
  hall_->on_work([this] { hall_runner_.ring(); });
  hall_runner_.start([this] {
    hall_->work();
    return until(hall_->next_due());
  });
}

milliseconds sale::until(std::optional<instant> due) const {
  return due ? *due - time_.now() : milliseconds::max();
}

// Some jobs may have got their order just before the last end: the order store knows, once it has
// read the journal.
void sale::begin_watching() {
  constexpr auto kPatience = seconds{60};
  constexpr auto kOrdersLookedAt = std::size_t{100};
  watch_->begin([&](account_id account, watch_id job) {
    projected_->wait_for(sales_->figures().durable_seq, kPatience);
    auto out = watchman::found_out{.is_account_gone = !people_->username_of(account)};
    for (auto const& each : orders_->orders_of(account, "", kOrdersLookedAt).orders) {
      if (is_order_of(each.order, job)) {
        out.order = each.order;
      } else if (!out.waiting && is_waiting_order_of(each.order, job)) {
        out.waiting = waiting_order_of(each);  // the newest comes first
      }
    }
    return out;
  });
  watch_runner_.start([this] { return watch_->work(); });
}

// The store is a read model: one that cannot be read, or that is ahead of a restored journal, is
// made again.
void sale::open_store() {
  auto const discard = [&](char const* why) {
    spdlog::warn("the order store is made again from the journal: {}", why);
    orders_.reset();
    order_store::erase_files(folder_);
    orders_ = std::make_unique<order_store>(folder_);
  };
  try {
    orders_ = std::make_unique<order_store>(folder_);
  } catch (unusable_database const& e) {
    discard(e.what());
  } catch (sqlite::error const& e) {
    constexpr auto kDamaged = std::array{SQLITE_CORRUPT, SQLITE_NOTADB};
    if (std::ranges::find(kDamaged, e.primary_code()) == kDamaged.end()) {
      throw;
    }
    discard(e.what());
  }
  if (orders_->applied_seq() > log_->end().seq) {
    discard("it is ahead of the journal");
  }
}

}  // namespace chepiao::app
