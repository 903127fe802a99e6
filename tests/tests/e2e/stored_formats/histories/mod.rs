//! The tests of the histories that 1.85.1001 and every later release have recorded. They call the provider over gRPC.

pub(super) mod claims;
pub(super) mod imports;
pub(super) mod stack;

/// Declares each test for the `RELEASE` of the calling module.
macro_rules! test_histories {
    () => {
        $crate::stored_formats::histories::test_histories! {
            claims: [claims_of_an_up_spare_what_it_created_or_compared,]
        }

        mod slow {
            use super::RELEASE;

            $crate::stored_formats::histories::test_histories! {
                claims: [
                    claims_of_a_refresh_spare_what_a_later_entry_lists,
                    claims_of_a_killed_process_are_removed,
                ]
                imports: [
                    omitted_input_is_removed_only_once_a_program_has_repeated_it,
                    values_of_the_first_program_count_as_applied,
                    later_programs_are_compared_with_the_first,
                ]
                stack: [
                    value_that_aws_filled_in_goes_beside_a_change_and_a_foreign_one_stays,
                    verified_entry_is_removed_without_a_warning,
                    entry_that_a_failed_update_added_is_removed_after_a_revert,
                    removing_a_rule_that_names_its_source_keeps_a_foreign_one_with_the_same_ports,
                    refresh_still_warns_about_a_widened_rule,
                    resource_that_no_read_has_found_is_replaced_by_creating_first,
                    reverted_rename_takes_the_table_back,
                    bucket_is_emptied_when_it_is_deleted,
                    object_keeps_its_settings_and_its_owner,
                    forced_replacement_of_a_renamed_object_overwrites_it,
                    provider_in_another_region_leaves_resources_and_deletes_them_where_they_are,
                ]
            }
        }
    };
    ($($module:ident: [$($name:ident,)+])+) => {$(
        mod $module {$(
            #[tokio::test]
            async fn $name() {
                $crate::stored_formats::histories::$module::$name(super::RELEASE).await;
            }
        )+}
    )+};
}

pub(super) use test_histories;
