"""Subclasses of the published SDK's resources.

Each lists a second base class, whose constructor runs between the SDK's and Pulumi's and edits the inputs. Unlike a
transform, that cannot reach a child or another resource with the same options.
"""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, Optional, overload

import pulumi
from pulumi_aws_native import dynamodb, s3

from . import _provider

if TYPE_CHECKING:
    from typing_extensions import Unpack

    from ._bucket_inputs import BucketInputs


class _BucketArgs(s3.BucketArgs):
    @property
    @pulumi.getter(name="forceDestroy")
    def force_destroy(self) -> Optional[pulumi.Input[bool]]:
        return self.__dict__.get("force_destroy")


class _AddForceDestroy(pulumi.CustomResource):
    _force_destroy: Optional[pulumi.Input[bool]]

    def __init__(self, token: str, name: str, props: Any, opts: pulumi.ResourceOptions) -> None:
        if self._force_destroy is None or props is None:
            super().__init__(token, name, props, opts)
            return
        props.__class__ = _BucketArgs
        props.__dict__["force_destroy"] = self._force_destroy
        with _provider.resource_options(self, f"{token}.forceDestroy", opts) as options:
            super().__init__(token, name, props, options)


class Bucket(s3.Bucket, _AddForceDestroy):
    """The SDK's `s3.Bucket`, with the input `force_destroy`.

    If that is true, deleting or replacing this bucket first deletes all of its objects, with every version. This
    cannot be undone. A change takes effect once it is deployed. Children do not inherit it.
    """

    @overload
    def __init__(
        self,
        resource_name: str,
        opts: Optional[pulumi.ResourceOptions] = None,
        *,
        force_destroy: Optional[pulumi.Input[bool]] = None,
        **inputs: "Unpack[BucketInputs]",
    ) -> None: ...

    @overload
    def __init__(
        self,
        resource_name: str,
        args: s3.BucketArgs,
        opts: Optional[pulumi.ResourceOptions] = None,
        *,
        force_destroy: Optional[pulumi.Input[bool]] = None,
    ) -> None: ...

    def __init__(
        self, resource_name: str, *args: Any, force_destroy: Optional[pulumi.Input[bool]] = None, **kwargs: Any
    ) -> None:
        self._force_destroy = force_destroy
        super().__init__(resource_name, *args, **kwargs)


class _TableArgs(dynamodb.TableArgs):
    # The SDK declares a union with `Any`, for which Pulumi's serializer rejects a list.
    @property  # type: ignore[misc]
    @pulumi.getter(name="keySchema")
    def key_schema(self) -> pulumi.Input[Sequence[pulumi.Input[dynamodb.TableKeySchemaArgs]]]:
        return self.__dict__["key_schema"]  # type: ignore[no-any-return]


class _RetypeKeySchema(pulumi.CustomResource):
    def __init__(self, token: str, name: str, props: Any, opts: pulumi.ResourceOptions) -> None:
        if props is not None:
            props.__class__ = _TableArgs
        super().__init__(token, name, props, opts)


class Table(dynamodb.Table, _RetypeKeySchema):
    """The SDK's `dynamodb.Table`, without its failure on a list in `key_schema`. It also works with the Go provider."""
