#include "cli/commands/command_line.h"

#include <exception>
#include <functional>
#include <memory>

#include <fmt/format.h>
#include <CLI/CLI.hpp>
#include <boost/json.hpp>

#include "catalog/bundle/presets.h"
#include "catalog/feed/finding_text.h"
#include "catalog/feed/import_report.h"
#include "catalog/feed/remedies.h"
#include "cli/commands/accept_loss.h"
#include "cli/commands/agent_command.h"
#include "cli/commands/backup_commands.h"
#include "cli/commands/build_commit.h"
#include "cli/commands/catalog_command_line.h"
#include "cli/commands/clock_command_line.h"
#include "cli/commands/cluster_command.h"
#include "cli/commands/departure.h"
#include "cli/commands/encoding_option.h"
#include "cli/commands/events_command_line.h"
#include "cli/commands/files_command.h"
#include "cli/commands/key_file_commands.h"
#include "cli/commands/migrate_command.h"
#include "cli/commands/serve_command_line.h"
#include "cli/commands/watch_commands.h"
#include "platform/text/utf8.h"
#include "server/control/catalog_control.h"
#include "server/settings/commands.h"
#include "server/settings/exit_code.h"
#include "server/storage/data_folder.h"
#include "server/storage/storage_error.h"
#include "server/storage/store_problem.h"

namespace chepiao::app {
namespace {

// What the chosen subcommand does, filled in while parsing.
struct chosen {
  std::function<int()> run;
  import_arguments::output print = import_arguments::output::text;
};

void add_data(CLI::App& command, std::filesystem::path& data) {
  command.add_option("--data", data, "data folder")->capture_default_str();
}

void add_json(CLI::App& command, import_arguments::output& print) {
  command.add_flag_callback(
      "--json", [&] { print = import_arguments::output::json; }, "print the result as JSON");
}

void add_preset(CLI::App& command, std::string& preset) {
  auto codes = std::vector<std::string>{};
  for (auto const& each : catalog_presets()) {
    codes.emplace_back(each.code);
  }
  command
      .add_option("--preset", preset,
                  "limits, coach types and refund rules to start with; default: china-railway for "
                  "CNY, otherwise a neutral one")
      ->check(CLI::IsMember(codes))
      ->excludes("--at");
}

void add_import(CLI::App& app, import_arguments& a, chosen& choice) {
  auto& import = *app.add_subcommand("import", "import a timetable");
  import.require_subcommand(1);
  struct form {
    char const* name;
    char const* what;
    char const* path;
    import_arguments::format format;
  };
  for (auto const& f :
       {form{"gtfs", "import a GTFS feed from a zip file or folder", "PATH",
             import_arguments::format::gtfs},
        form{"cn", "import China Railway tables (info.csv and others)", "DIR",
             import_arguments::format::cn},
        form{"native", "import the native format (see docs/reference/timetable-format.md)", "DIR",
             import_arguments::format::native}}) {
    auto& command = *import.add_subcommand(f.name, f.what);
    command.add_option("path", a.source, "file or folder to import")->required()->type_name(f.path);
    command.add_option("--mapping", a.mapping, "formations by kind of service (TOML)");
    command.add_option("--rules", a.rules,
                       "refund and change rules (TOML); default: rules.toml in the source");
    if (f.format == import_arguments::format::gtfs) {
      command.add_option("--fare-map", a.fare_map,
                         "map the feed's fares to classes and passenger types (TOML)");
      command
          .add_option("--agency", a.agencies,
                      "import only this agency, by id or name; may be repeated; 'all' for all; "
                      "default: as in the last import")
          ->allow_extra_args(false);
    }
    if (f.format == import_arguments::format::cn) {
      command.add_option("--stations", a.stations, "12306 station list with codes and pinyin");
    }
    command.add_option("--station-map", a.station_map,
                       "table that says which station an id of the source is; default: "
                       "station_map.csv in the source");
    command.add_flag(
        "--replace-all", a.replaces_all,
        "also replace the fares, formations, name and days that the source does not supply");
    command.add_flag("--discard-edits", a.discards_edits,
                     "let the source replace what was changed or added in drafts");
    command
        .add_option("--accept", a.accept,
                    "changes to accept although they may be harmful, separated by commas")
        ->delimiter(',')
        ->allow_extra_args(false)
        ->check(CLI::IsMember({"fares", "days", "capacity", "stations", "tickets", "all"}));
    add_encoding(command, a.encoding, "the tables");
    add_activation_options(command, a.activation);
    command.add_option("--at", a.activation.at,
                       "schedule the import for '2027-01-05 04:00' in the operator's time zone, or "
                       "an RFC 3339 time");
    add_preset(command, a.preset);
    add_data(command, a.data);
    add_json(command, a.print);
    command.callback([&a, &choice, format = f.format] {
      a.feed = format;
      choice.print = a.print;
      choice.run = [&a] { return import_feed(a); };
    });
  }
}

void add_demo(CLI::App& app, demo_arguments& d, chosen& choice) {
  auto& command = *app.add_subcommand(
      "demo", "run a demo with a sample network, demo accounts and test payments");
  add_data(command, d.data);
  command.add_option("--port", d.port, "port on localhost; 0 picks a free port")
      ->check(CLI::Range(0, 65'535))
      ->capture_default_str();
  command
      .add_option("--network", d.network,
                  "rail: Chinese trains; coach: a European coach company, in data/demo-coach")
      ->check(CLI::IsMember({"rail", "coach"}))
      ->capture_default_str();
  command.callback([&] {
    if (d.network == "coach" && command.count("--data") == 0) {
      d.data += "-coach";
    }
    choice.run = [&d] { return run_demo(d); };
  });
}

void add_fairness(CLI::App& verify, fairness_arguments& f, chosen& choice) {
  auto& command =
      *verify.add_subcommand("fairness", "check that a waiting room admitted buyers fairly");
  command
      .add_option("record", f.record,
                  "published record to check; default: the records in the data folder")
      ->type_name("FILE");
  add_data(command, f.data);
  command.add_option("--sale", f.sale, "check only this on-sale event");
  command.add_option("--person", f.person, "show the queue position of this participant");
  command.add_option("--publish", f.publish, "write the public record to this file")
      ->needs("--sale");
  add_json(command, f.print);
  command.callback([&] {
    choice.print = f.print;
    choice.run = [&f] { return verify_fairness(f); };
  });
}

void add_keeping(CLI::App& app,
                 verify_arguments& v,
                 fairness_arguments& f,
                 backup_arguments& b,
                 restore_arguments& r,
                 rebuild_arguments& p,
                 chosen& choice) {
  auto const cluster = std::make_shared<restore_options>();
  auto& verify_command =
      *app.add_subcommand("verify", "check the journal's hash chain, invariants and balances");
  add_data(verify_command, v.data);
  add_database_options(verify_command, cluster->database);
  add_archive_option(verify_command, cluster->database);
  add_json(verify_command, v.print);
  verify_command.add_option("--checkpoint", v.checkpoints,
                            "signed checkpoint; verify that the audit log is intact up to it");
  verify_command.add_flag("--all", v.reads_all,
                          "read the whole history, not only what follows the newest base");
  verify_command.callback([&, cluster] {
    if (verify_command.get_subcommands().empty()) {
      choice.print = v.print;
      choice.run = [&v, cluster] { return verify(v, cluster->database); };
    }
  });
  add_fairness(verify_command, f, choice);

  auto& backup_command = *app.add_subcommand("backup", "create and verify a backup");
  add_data(backup_command, b.data);
  backup_command.add_option("target", b.target, "new or empty folder for the backup")->required();
  backup_command.add_flag("--full-journal", b.has_full_journal,
                          "also put the archived rows into journal.db, for programs that read it");
  add_database_options(backup_command, cluster->database);
  add_archive_option(backup_command, cluster->database);
  backup_command.callback(
      [&, cluster] { choice.run = [&b, cluster] { return backup(b, cluster->database); }; });

  auto& restore_command = *app.add_subcommand("restore", "verify and restore a backup");
  add_data(restore_command, r.data);
  restore_command
      .add_option("source", r.source,
                  "backup folder, or an off-site copy: its folder or s3://BUCKET/PREFIX")
      ->required();
  add_database_options(restore_command, cluster->database);
  add_archive_option(restore_command, cluster->database);
  restore_command.add_option(
      "--until", cluster->until,
      "restore only up to this row of the sales journal, or this RFC 3339 time");
  add_offsite_options(restore_command, cluster->offsite);
  add_provider_options(restore_command, cluster->providers);
  restore_command.add_flag("--rehearsal", cluster->is_rehearsal,
                           "mark the data permanently, so that a server on it sends no payment, "
                           "refund, message or event, and leaves your backups alone");
  restore_command.callback(
      [&, cluster] { choice.run = [&r, cluster] { return restore(r, *cluster); }; });

  add_check_restore(app, choice.run);
  add_take_over(app, choice.run);

  auto& rebuild_command =
      *app.add_subcommand("rebuild", "rebuild the read models from the journal");
  add_data(rebuild_command, p.data);
  rebuild_command.callback([&] { choice.run = [&p] { return rebuild(p); }; });
}

void add_accept_loss(CLI::App& app, accept_loss_arguments& a, chosen& choice) {
  auto& command =
      *app.add_subcommand("accept-loss", "continue without a lost store that has no backup");
  add_data(command, a.data);
  command.add_option("files", a.files, "lost stores, as reported by `chepiao verify`")->required();
  command.callback([&] { choice.run = [&a] { return accept_loss(a); }; });
}

// What an operator does with a departure that cannot run as it was sold.
void add_keep_tickets(CLI::App& command, departure_arguments& d) {
  command.add_flag("--keep-tickets", d.keeps_tickets,
                   "those left without a seat choose a new route or a refund themselves");
}

void add_departure(CLI::App& app, departure_arguments& d, chosen& choice) {
  using how = departure_arguments::how;
  auto& group = *app.add_subcommand(
      "departure",
      "manage a departure: delays, platforms, blocked seats, cancellation and formation");
  group.require_subcommand(1);
  auto const add_common = [&](CLI::App& command) {
    add_data(command, d.data);
    command.add_option("departure", d.departure, "departure ID, such as 12-20261122")->required();
    command
        .add_option(
            "--move-to", d.replacements,
            "departures to move passengers to, in order of preference; anyone left is refunded")
        ->expected(1, 16);
    add_keep_tickets(command, d);
  };
  auto& cancel = *group.add_subcommand("cancel", "cancel a departure");
  add_common(cancel);
  cancel.add_option("--at", d.at,
                    "code of the last station that it has reached; default: by its expected times");
  cancel.callback([&] {
    d.change = how::cancel;
    choice.run = [&d] { return change_departure(d); };
  });
  auto& shorten = *group.add_subcommand("shorten", "run a departure over part of its route only");
  add_common(shorten);
  shorten.add_option("--from", d.from, "station code")->required();
  shorten.add_option("--to", d.to, "station code")->required();
  shorten.callback([&] {
    d.change = how::shorten;
    choice.run = [&d] { return change_departure(d); };
  });
}

void add_restock(CLI::App& app, departure_arguments& d, chosen& choice) {
  auto& restock = *app.get_subcommand("departure")
                       ->add_subcommand("restock", "change the formation of a departure");
  add_data(restock, d.data);
  restock.add_option("departure", d.departure, "departure ID, such as 12-20261122")->required();
  restock.add_option("--formation", d.formation, "name of a formation that the timetable uses")
      ->required();
  restock
      .add_option("--move-to", d.replacements,
                  "departures for passengers who no longer have a seat, in order of preference; "
                  "anyone left is refunded")
      ->expected(1, 16);
  add_keep_tickets(restock, d);
  restock.callback([&] {
    d.change = departure_arguments::how::restock;
    choice.run = [&d] { return change_departure(d); };
  });
}

void add_staff(CLI::App& app, staff_arguments& s, chosen& choice) {
  auto& group = *app.add_subcommand("staff", "list staff, and grant or revoke their roles");
  add_data(group, s.data);
  group.callback([&s, &choice] { choice.run = [&s] { return change_staff(s); }; });
  for (auto const* change : {"appoint", "dismiss"}) {
    auto& command = *group.add_subcommand(change, change == std::string_view{"appoint"}
                                                      ? "grant a role to an account"
                                                      : "revoke an account's staff roles");
    add_data(command, s.data);
    command.add_option("username", s.username, "username of the account")->required();
    command.callback([&s, change] { s.change = change; });
  }
  auto& appoint = *group.get_subcommand("appoint");
  appoint
      .add_option("--role", s.role, "role to grant (see docs/operations/accounts-and-access.md)")
      ->capture_default_str();
  appoint.add_option("--scope", s.scope, "/ for the whole operator, or /NAME for one agency")
      ->capture_default_str();
}

void add_jobs(CLI::App& app, jobs_arguments& j, chosen& choice) {
  auto& group = *app.add_subcommand("jobs", "list, run, pause and resume daily jobs");
  group.fallthrough();  // --data is understood after "run", too
  add_data(group, j.data);
  group.callback([&j, &choice] {
    if (!choice.run) {
      choice.run = [&j] { return drive_jobs(j); };
    }
  });
  for (auto const* order : {"run", "pause", "resume"}) {
    auto& command = *group.add_subcommand(order, fmt::format("{} a daily job", order));
    command.add_option("name", j.name, "job name")->required();
    command.callback([&j, order] { j.order = order; });
  }
}

void add_keys(CLI::App& app, keys_arguments& k, chosen& choice) {
  auto& group = *app.add_subcommand("keys", "show the progress of encryption key rotation");
  group.fallthrough();  // --data is understood after "rotate", too
  add_data(group, k.data);
  group.callback([&k, &choice] {
    if (!choice.run) {
      choice.run = [&k] { return drive_keys(k); };
    }
  });
  add_key_file_commands(group, choice.run);
  group
      .add_subcommand("rotate", "rotate the keys and re-encrypt stored data while the server runs")
      ->callback([&k] { k.asked = keys_arguments::order::rotate; });
}

int report(chosen const& choice, int code, std::string_view wire_code, std::string_view what) {
  // A message may quote a path or a value in any encoding.
  auto const detail = repaired_utf8(what);
  if (choice.print == import_arguments::output::json) {
    auto error = boost::json::object{{"code", wire_code}, {"detail", detail}};
    if (auto const remedy = remedy_for(wire_code)) {
      error["remedy"] = remedy->en;
      error["remedy_zh"] = remedy->zh;
    }
    fmt::print("{}\n", boost::json::serialize(boost::json::object{{"error", error}}));
  }
  auto const meaning = meaning_of(wire_code);
  fmt::print(stderr, "chepiao: {}{}{}\n", detail, meaning ? fmt::format("\n{}", meaning->zh) : "",
             remedy_lines(wire_code, ""));
  return code;
}

int run_chosen(chosen const& choice) {
  try {
    return choice.run();
  } catch (unusable_feed const& e) {
    return report(choice, kNothingUsable, e.code(), e.what());
  } catch (incomplete_folder const& e) {
    return report(choice, kFailed, e.code(), e.what());
  } catch (storage_error const& e) {
    return report(choice, kFailed, e.code(), e.what());
  } catch (catalog_refused const& e) {
    return report(choice, kFailed, e.code(), e.what());
  } catch (folder_in_use const& e) {
    return report(choice, kFailed, "folder_in_use", e.what());
  } catch (std::exception const& e) {
    return report(choice, kFailed, "failed", e.what());
  }
}

}  // namespace

int run(int argc, char** argv) {
  auto app = CLI::App{"chepiao: ticketing for trains and coaches", "chepiao"};
  app.require_subcommand(1);
  app.set_version_flag("--version", fmt::format("{} (commit {})", CHEPIAO_VERSION, build_commit()));
  auto choice = chosen{};
  auto import = import_arguments{};
  auto serve_with = serve_arguments{};
  auto demo_with = demo_arguments{};
  auto verify_with = verify_arguments{};
  auto fairness_with = fairness_arguments{};
  auto backup_with = backup_arguments{};
  auto restore_with = restore_arguments{};
  auto rebuild_with = rebuild_arguments{};
  auto departure_with = departure_arguments{};
  add_import(app, import, choice);
  auto catalog_with = catalog_arguments{};
  add_catalog(app, catalog_with, choice.run, choice.print);
  add_serve(app, serve_with, choice.run);
  add_demo(app, demo_with, choice);
  add_cluster(app, choice.run);
  add_migrate(app, choice.run);
  add_files(app, choice.run);
  add_keeping(app, verify_with, fairness_with, backup_with, restore_with, rebuild_with, choice);
  auto accept_loss_with = accept_loss_arguments{};
  add_accept_loss(app, accept_loss_with, choice);
  add_departure(app, departure_with, choice);
  add_restock(app, departure_with, choice);
  add_day_operations(*app.get_subcommand("departure"), choice.run);
  auto staff_with = staff_arguments{};
  add_staff(app, staff_with, choice);
  auto jobs_with = jobs_arguments{};
  add_jobs(app, jobs_with, choice);
  add_events(app, choice.run);
  add_clock(app, choice.run);
  auto keys_with = keys_arguments{};
  add_keys(app, keys_with, choice);
  auto watch_with = watch_arguments{};
  add_watch(app, watch_with, choice.run);
  auto agent_with = agent_arguments{};
  add_agent(app, agent_with, choice.run);
  try {
    app.parse(argc, argv);
    if (!serve_with.settings.empty()) {
      read_settings(app, serve_with.settings);
    }
  } catch (CLI::ParseError const& e) {
    return app.exit(e) == 0 ? kDone : kBadUsage;
  }
  return run_chosen(choice);
}

}  // namespace chepiao::app
